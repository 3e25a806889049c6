package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The runbook that the table of fixes names for a cause. */
@TypeName(Offer.TYPE)
public record Offer(
    @Describe(value = "The runbook to start; empty if none is offered.", example = "node-replace")
        @Bounds(max = "63")
        String runbook,
    @Describe(value = "Its parameters, as on the command line.", example = "{ node: n1 }")
        @Bounds(max = "20")
        Map<String, String> parameters,
    @Describe(
            value = "The label of its button; empty for the runbook's title.",
            example = "{ en: Replace the node n1 }")
        @BothLanguages
        Text title,
    @Describe(
            value = "What else responders need to know, such as the place to edit; may be empty.",
            example = "{ en: The value stands in 2 places. }")
        @BothLanguages
        Text note,
    @Describe(value = "Kind and name of the object to fix.", example = "Node/n1")
        @Bounds(max = "320")
        String object,
    @Describe(value = "It comes from a row under `fixes` in tasuki.yml.", example = "false")
        boolean team,
    @Describe(
            value = "The runbook of the shipped row, even if that is not offered.",
            example = "node-replace")
        @Bounds(max = "63")
        String shipped,
    @Describe(
            value = "The object is protected, so the shipped runbook is not offered.",
            example = "false")
        boolean needsProtected,
    @Describe(
            value = "Git was not read, so `git.trace` may name another runbook.",
            example = "false")
        boolean provisional) {
  public static final String TYPE = "kubernetes.Diagnose.Offer";

  public Offer {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /** The answer if there is no cause. */
  public static Offer none() {
    return new Offer("", Map.of(), Text.EMPTY, Text.EMPTY, "", false, "", false, false);
  }
}
