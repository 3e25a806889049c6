package dev.tasuki.catalogue.kubernetes.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;

/** A read that was denied, failed, took too long or was cut short. */
@TypeName("kubernetes.Diagnose.Unread")
public record Unread(
    @Describe(value = "Namespace, kind and name, as far as they apply.", example = "shop/Role")
        @Bounds(max = "512")
        String what,
    @Describe(value = "Why not.", example = "denied") @Bounds(max = "16") Why why,
    @Describe(value = "The server's own words, if any.", example = "roles is forbidden")
        @Bounds(max = "200")
        String message) {

  /** Why something was not read. */
  public enum Why {
    @JsonProperty("denied")
    DENIED,
    @JsonProperty("slow")
    SLOW,
    @JsonProperty("too-many")
    TOO_MANY,
    @JsonProperty("failed")
    FAILED
  }
}
