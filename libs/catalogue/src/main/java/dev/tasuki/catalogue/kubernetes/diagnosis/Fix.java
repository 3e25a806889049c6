package dev.tasuki.catalogue.kubernetes.diagnosis;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/** A proposed fix with its parameters. Those that its action does not use are empty or 0. */
@TypeName("kubernetes.Diagnose.Fix")
public record Fix(
    @Describe(value = "What to do. `manual` has only `text`.", example = "set-field")
        @Bounds(max = "32")
        Action action,
    @Describe(value = "The namespace of the object; empty for one that has none.", example = "shop")
        @Bounds(max = "63")
        String namespace,
    @Describe(value = "Kind and name of the object to change.", example = "Service/api")
        @Bounds(max = "320")
        String object,
    @Describe(value = "For `raise-memory` and `raise-cpu`, the container.", example = "api")
        @Bounds(max = "63")
        String container,
    @Describe(value = "For `roll-back`, the present revision.", example = "41") long fromRevision,
    @Describe(
            value = "For `roll-back`, the last revision that is not known to fail.",
            example = "40")
        long toRevision,
    @Describe(
            value =
                "For `set-field` and `raise-quota`, a JSON Pointer; for `remove-taint`, KEY:EFFECT.",
            example = "/spec/selector")
        @Bounds(max = "512")
        String field,
    @Describe(
            value =
                "The present value: JSON for `set-field`, where empty means absent; a quantity for `raise-memory`, `raise-cpu` and `raise-quota`.",
            example = "8088")
        @Bounds(max = "8192")
        String before,
    @Describe(value = "The value to set, in the same form.", example = "8080") @Bounds(max = "8192")
        String after,
    @Describe(
            value = "`after` or `toRevision` is a known earlier state, not a suggestion.",
            example = "true")
        boolean known,
    @Describe(
            value = "For `restart`, the pods; for `uncordon` and `remove-taint`, the nodes.",
            example = "[ n1, n2 ]")
        @Bounds(max = "50")
        List<String> names,
    @Describe(
            value = "A workload that needs new pods before the change takes effect; else empty.",
            example = "Deployment/api")
        @Bounds(max = "320")
        String thenRestart,
    @Describe(
            value = "The fix in words, or the instructions.",
            example = "{ en: A fix would uncordon n1. }")
        @BothLanguages
        Text text,
    @Describe(
            value = "The fix in a few words, for a button; empty for `manual`.",
            example = "{ en: Uncordon n1 }")
        @BothLanguages
        Text title) {
  public Fix {
    names = List.copyOf(names);
  }

  /** The kinds of fix. */
  public enum Action {
    @JsonProperty("roll-back")
    ROLL_BACK,
    @JsonProperty("set-field")
    SET_FIELD,
    @JsonProperty("restart")
    RESTART,
    @JsonProperty("uncordon")
    UNCORDON,
    @JsonProperty("remove-taint")
    REMOVE_TAINT,
    @JsonProperty("raise-memory")
    RAISE_MEMORY,
    @JsonProperty("raise-cpu")
    RAISE_CPU,
    @JsonProperty("grow-volume")
    GROW_VOLUME,
    @JsonProperty("raise-quota")
    RAISE_QUOTA,
    @JsonProperty("delete")
    DELETE,
    @JsonProperty("rerun")
    RERUN,
    @JsonProperty("manual")
    MANUAL
  }
}
