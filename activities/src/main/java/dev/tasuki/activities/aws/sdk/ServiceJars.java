package dev.tasuki.activities.aws.sdk;

import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.SdkClient;

/**
 * Opens the jar of a service when its first class is needed. On the class path, each JVM would read
 * the directories of a hundred large jars at its start, and keep them in its heap.
 *
 * <p>The jars are found from that of {@code sdk-core}: in the same folder of an installation, or in
 * the same Maven repository.
 */
final class ServiceJars extends URLClassLoader {
  private static final Pattern OF_SERVICE =
      Pattern.compile("software\\.amazon\\.awssdk\\.services\\.([a-z0-9]+)\\..+");
  private static final ServiceJars LOADER = new ServiceJars();

  private final Set<String> opened = new HashSet<>();

  private ServiceJars() {
    super("aws-services", new URL[0], SdkClient.class.getClassLoader());
  }

  /** A class of a service, by its name below the service's package. */
  static Class<?> load(AwsService service, String name) {
    try {
      return LOADER.loadClass(service.metadata().sdkPackage() + "." + name);
    } catch (ClassNotFoundException e) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING, Text.of("aws.no-jar", service.name()), e);
    }
  }

  @Override
  protected synchronized Class<?> findClass(String name) throws ClassNotFoundException {
    Matcher service = OF_SERVICE.matcher(name);
    if (service.matches() && opened.add(service.group(1))) {
      try {
        Path core =
            Path.of(SdkClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        addURL(beside(core, service.group(1)).toUri().toURL());
      } catch (URISyntaxException | MalformedURLException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
    return super.findClass(name);
  }

  static Path beside(Path core, String module) {
    String version = String.valueOf(core.getFileName()).replaceAll("^sdk-core-|\\.jar$", "");
    String jar = module + "-" + version + ".jar";
    return core.resolveSibling("").endsWith(Path.of("sdk-core", version))
        ? core.resolveSibling(Path.of("..", "..", module, version, jar)).normalize()
        : core.resolveSibling(jar);
  }
}
