package dev.tasuki.sandbox.aws.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The model of one operation. */
public final class WireOperation {
  private static final Pattern READS =
      Pattern.compile(
          "(Batch|Admin)?(Describe|Get|List|Head|Lookup|Search|Query|Scan|Select|Filter|Simulate|Validate|Check|AssumeRole)([A-Z].*)?");

  private final WireService service;
  private final JsonNode model;
  private final JsonNode shapes;
  private final JsonNode pager;
  private final Supplier<RestRoute> route = Suppliers.memoize(() -> new RestRoute(this));

  WireOperation(WireService service, JsonNode model, JsonNode shapes, JsonNode pager) {
    this.service = service;
    this.model = model;
    this.shapes = shapes;
    this.pager = pager;
  }

  public String name() {
    // CloudFront adds the version of its API.
    return model.path("name").asText().replaceFirst("\\d{4}_\\d\\d_\\d\\d$", "");
  }

  public String serviceName() {
    return service.name();
  }

  /** Such as {@code ec2:CreateVolume}. */
  public String fullName() {
    return serviceName() + ":" + name();
  }

  public WireShape input() {
    return new WireShape(shapes, model.path("input"));
  }

  public WireShape output() {
    return new WireShape(shapes, model.path("output"));
  }

  /** botocore's description of its pages; a missing node if it has none. */
  public JsonNode pager() {
    return pager;
  }

  /** The member that holds the client token. Older models have one without marking it. */
  public Optional<String> tokenMember() {
    return input().members().entrySet().stream()
        .filter(member ->
            member.getValue().is("idempotencyToken")
                || member.getKey().matches("(?i)(Client|ClientRequest|Idempotency)Token"))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public String toString() {
    return fullName();
  }

  boolean reads() {
    return model.path("readonly").asBoolean() || READS.matcher(name()).matches();
  }

  /** The error with this code or this name. */
  Optional<WireShape> error(String code) {
    return model
        .path("errors")
        .valueStream()
        .map(error -> new WireShape(shapes, error))
        .filter(error ->
            error.name().equals(code) || error.trait("error").path("code").asText().equals(code))
        .findFirst();
  }

  WireService service() {
    return service;
  }

  JsonNode model() {
    return model;
  }

  RestRoute route() {
    return route.get();
  }
}
