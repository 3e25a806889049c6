package dev.tasuki.catalogue.aws.operation;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where the AWS SDK's service jars are: in the folder of an installation that has {@code sdk-core},
 * or in the same Maven repository. An operator may delete those that nothing calls.
 *
 * @param core the jar of {@code sdk-core}
 */
public record SdkJars(Path core) {
  /** The services that Tasuki calls whatever the runbooks say: for limits, secrets and systems. */
  public static final List<String> BUILT_IN =
      List.of(
          "autoscaling",
          "cloudwatch",
          "codepipeline",
          "connect",
          "ec2",
          "eks",
          "iam",
          "resourcegroupstaggingapi",
          "s3",
          "secretsmanager",
          "sesv2",
          "sqs",
          "sts");

  /** Those of this installation; empty where the SDK is not on the class path. */
  public static Optional<SdkJars> installed() {
    try {
      Class<?> client =
          Class.forName(
              "software.amazon.awssdk.core.SdkClient", false, SdkJars.class.getClassLoader());
      return Optional.of(
          new SdkJars(Path.of(client.getProtectionDomain().getCodeSource().getLocation().toURI())));
    } catch (ClassNotFoundException _) {
      return Optional.empty();
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate the jar of sdk-core", e);
    }
  }

  /** The jar of a module of the SDK, such as {@code cloudwatchlogs}. */
  public Path ofModule(String module) {
    String version = String.valueOf(core.getFileName()).replaceAll("^sdk-core-|\\.jar$", "");
    String jar = module + "-" + version + ".jar";
    return core.resolveSibling("").endsWith(Path.of("sdk-core", version))
        ? core.resolveSibling(Path.of("..", "..", module, version, jar)).normalize()
        : core.resolveSibling(jar);
  }

  /** The jar of a service by its name in runbooks, such as {@code logs}. */
  public Path ofService(String service) {
    return ofModule(AwsServices.moduleOf(service));
  }

  /** The services whose jar is not there, sorted. */
  public List<String> missing() {
    return AwsServices.names().stream().filter(name -> !Files.exists(ofService(name))).toList();
  }
}
