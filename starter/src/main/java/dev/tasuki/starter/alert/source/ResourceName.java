package dev.tasuki.starter.alert.source;

import java.util.Optional;
import java.util.stream.Stream;

/** The parts of an ARN. Region and account may be empty. */
public record ResourceName(String service, String region, String account, String resource) {
  /** Empty if the text is no ARN. */
  public static Optional<ResourceName> parse(String text) {
    String[] parts = text.split(":", 6);
    return parts.length == 6 && parts[0].equals("arn")
        ? Optional.of(new ResourceName(parts[2], parts[3], parts[4], parts[5]))
        : Optional.empty();
  }

  /** The name of the EKS cluster that it is, or whose add-on or node group it is. */
  public Optional<String> eksCluster() {
    return service.equals("eks")
        ? Stream.of(resource.split("/", -1)).skip(1).findFirst()
        : Optional.empty();
  }
}
