package dev.tasuki.diagnosis.snapshot;

import java.time.Instant;
import java.util.stream.Stream;

/** A view of an Event. */
public record ApiEvent(ApiObject resource) {
  public boolean is(String reason) {
    return resource.text("/reason").equals(reason);
  }

  public String message() {
    return resource.text("/message");
  }

  /** The name of the object that it is about. */
  public String about() {
    return resource.text("/involvedObject/name");
  }

  /** When it was last seen. Reporters fill in one of four times. */
  public Instant at() {
    return ApiFields.latest(
        Stream.of(
                "/series/lastObservedTime",
                "/lastTimestamp",
                "/eventTime",
                "/metadata/creationTimestamp")
            .map(field -> ApiFields.time(resource.at(field))));
  }

  /** Whether it is about this container, or about no container in particular. */
  public boolean concerns(Container container) {
    String field = resource.text("/involvedObject/fieldPath");
    return field.isEmpty() || field.endsWith("{" + container.name() + "}");
  }

  boolean isAbout(ApiObject object) {
    String uid = resource.text("/involvedObject/uid");
    return about().equals(object.name())
        && object.is(resource.text("/involvedObject/kind"))
        && (uid.isEmpty() || uid.equals(object.text("/metadata/uid")));
  }

  public boolean isWarning() {
    return resource.text("/type").equals("Warning");
  }

  /** Kind and name of the object that it is about. */
  public String object() {
    return resource.text("/involvedObject/kind") + "/" + about();
  }
}
