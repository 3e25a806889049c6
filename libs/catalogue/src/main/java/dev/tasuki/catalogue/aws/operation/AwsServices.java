package dev.tasuki.catalogue.aws.operation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The services of {@code services.txt}. Each is read when it is first asked for. */
public final class AwsServices {
  private static final List<String[]> LINES =
      OperationFiles.text("services.txt")
          .orElseThrow()
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .toList();
  private static final List<String> NAMES = LINES.stream().map(line -> line[0]).toList();
  private static final Map<String, AwsService> READ = new ConcurrentHashMap<>();

  private AwsServices() {}

  /** Sorted. */
  public static List<String> names() {
    return NAMES;
  }

  /** The module of the AWS SDK for one of {@link #names}. */
  static String moduleOf(String name) {
    return LINES.get(NAMES.indexOf(name))[1];
  }

  public static Optional<AwsService> find(String name) {
    return NAMES.contains(name)
        ? Optional.of(READ.computeIfAbsent(name, AwsService::new))
        : Optional.empty();
  }

  /** An action of policies, such as {@code s3:GetObjectVersion}; empty if no service has it. */
  public static Optional<AwsOperation.IamAction> iamAction(String action) {
    String prefix = action.substring(0, Math.max(0, action.indexOf(':')));
    // Most services are named like their prefix; then no other has to be read.
    return Stream.concat(find(prefix).stream(), NAMES.stream().map(AwsServices::of))
        .filter(service -> service.metadata().iamPrefix().equals(prefix))
        .findFirst()
        .flatMap(service -> service.iamAction(action.substring(prefix.length() + 1)));
  }

  /** One of {@link #names}. */
  public static AwsService of(String name) {
    return find(name)
        .orElseThrow(() -> new IllegalArgumentException("services.txt has no " + name));
  }
}
