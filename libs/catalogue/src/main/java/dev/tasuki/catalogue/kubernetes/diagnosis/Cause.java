package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Objects;

/** One cause of a failure. */
@TypeName("kubernetes.Diagnose.Cause")
public record Cause(
    @Describe(
            value = "What kind of cause it is. Later releases may add kinds.",
            example = "service-selector")
        @Bounds(max = "32")
        CauseKind kind,
    @Describe(value = "The namespace of the object; empty for one that has none.", example = "shop")
        @Bounds(max = "63")
        String namespace,
    @Describe(value = "Kind and name of the object at fault.", example = "Service/api")
        @Bounds(max = "320")
        String object,
    @Describe(
            value = "The workload in which it shows; empty for none.",
            example = "Deployment/frontend")
        @Bounds(max = "320")
        String workload,
    @Describe(
            value = "A pod of that workload that fails; empty for none.",
            example = "api-7c9d8-x2x4z")
        @Bounds(max = "253")
        String pod,
    @Describe(value = "The container that fails; empty for none.", example = "api")
        @Bounds(max = "63")
        String container,
    @Describe(
            value = "False if it is only in the same namespace, and nothing ties it to `of`.",
            example = "true")
        boolean related,
    @Describe(
            value = "The cause in a sentence or two.",
            example = "{ en: Service/api selects no pod. }")
        @BothLanguages
        Text summary,
    @Describe(value = "What shows it.", example = "[ { en: kubectl-edit changed it 3m ago. } ]")
        @Bounds(max = "6")
        @BothLanguages
        List<Text> evidence,
    @Describe(value = "The rivals that were ruled out.", example = "[ { en: node n1 is Ready } ]")
        @Bounds(max = "6")
        @BothLanguages
        List<Text> ruledOut,
    @Describe(
            value = "What fails because of it.",
            example = "[ { en: Deployment/frontend logs errors. } ]")
        @Bounds(max = "6")
        @BothLanguages
        List<Text> symptoms,
    @Describe(value = "The proposed fix.", example = "{ action: roll-back, toRevision: 40 }")
        Fix fix,
    @Describe(
            value = "What would take a change of the fix's object back.",
            example = "{ tool: argocd, name: shop }")
        ManagedBy managedBy,
    @Describe(
            value =
                "Which variant of its kind it is, such as what is wrong with a probe or which resource a quota limits; empty for none.",
            example = "port")
        @Bounds(max = "128")
        String reason,
    @Describe(
            value = "The row of the error table that its log matches; empty for none.",
            example = "postgresql:25006")
        @Bounds(max = "400")
        String error,
    @Describe(
            value = "For `quota`, each limit that the missing pods exceed.",
            example = "[ { resource: pods } ]")
        @Bounds(max = "10")
        List<QuotaLimit> limits,
    @Describe(value = "The runbook that fixes it.", example = "{ runbook: gitops-fix }")
        Offer offer,
    @Describe(value = "It has passed the tests of time, control and harm.", example = "true")
        boolean confirmed,
    @Describe(
            value = "Why it is believed, and which test could not be made.",
            example = "{ en: It began with the failures. }")
        @BothLanguages
        Text basis) {
  public Cause {
    evidence = List.copyOf(evidence);
    ruledOut = List.copyOf(ruledOut);
    symptoms = List.copyOf(symptoms);
    limits = List.copyOf(limits);
    basis = Objects.requireNonNullElse(basis, Text.EMPTY); // Earlier releases stored none.
  }

  /** One exhausted limit of a ResourceQuota. */
  @TypeName("kubernetes.Diagnose.QuotaLimit")
  public record QuotaLimit(
      @Describe(value = "What it limits.", example = "limits.memory") @Bounds(max = "400")
          String resource,
      @Describe(value = "Its present value.", example = "1Gi") @Bounds(max = "64") String limit,
      @Describe(
              value = "The value with room for the missing pods and one more.",
              example = "1536Mi")
          @Bounds(max = "64")
          String needed) {}

  public Cause with(Offer chosen) {
    return new Cause(
        kind, namespace, object, workload, pod, container, related, summary, evidence, ruledOut,
        symptoms, fix, managedBy, reason, error, limits, chosen, confirmed, basis);
  }
}
