package dev.tasuki.runbook.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.fixes.FixKind;
import dev.tasuki.catalogue.kubernetes.fixes.FixLookup;
import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FixTableTest {
  private static final Library LIBRARY = Library.load(List.of(), StandardCatalogue.get());
  private static final FixLookup SHIPPED =
      new FixLookup(List.of(), "shop", "Service/web", "Deployment/web");

  /** A kind may be followed by a reason, and a tool by the traced way and the last good sync. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          memory-leak         | roll-back    | Deployment/api  | ''               | workload-diagnose namespace=shop workload=Service/web
          memory-leak         | roll-back    | Deployment/api  | flux git         | gitops-fix namespace=shop only=Deployment/api workload=Service/web
          memory-leak         | roll-back    | Deployment/api  | argocd corrected | argocd-sync-recover application=store namespace=argo
          memory-limit        | raise-memory | Deployment/api  | ''               | workload-diagnose namespace=shop workload=Service/web
          memory-limit        | raise-memory | Deployment/api  | flux git         | gitops-fix namespace=shop only=Deployment/api workload=Service/web
          memory-limit        | raise-memory | Deployment/api  | argocd corrected | argocd-sync-recover application=store namespace=argo
          cpu-throttled       | raise-cpu    | Deployment/api  | ''               | workload-diagnose namespace=shop workload=Service/web
          cpu-throttled       | raise-cpu    | Deployment/api  | flux git         | gitops-fix namespace=shop only=Deployment/api workload=Service/web
          cpu-throttled       | raise-cpu    | Deployment/api  | argocd corrected | argocd-sync-recover application=store namespace=argo
          quota               | raise-quota  | ResourceQuota/q | ''               | workload-diagnose namespace=shop workload=Service/web
          quota               | raise-quota  | ResourceQuota/q | flux git         | gitops-fix namespace=shop only=ResourceQuota/q workload=Service/web
          quota               | raise-quota  | ResourceQuota/q | argocd corrected | argocd-sync-recover application=store namespace=argo
          service-selector    | set-field    | Service/api     | ''               | workload-diagnose namespace=shop workload=Service/web
          service-selector    | set-field    | Service/api     | flux git         | gitops-fix namespace=shop only=Service/api workload=Service/web
          service-selector    | set-field    | Service/api     | argocd corrected | argocd-sync-recover application=store namespace=argo
          release             | roll-back    | Deployment/api  | helm             | workload-diagnose namespace=shop workload=Service/web
          release             | roll-back    | Deployment/api  | argocd           | gitops-fix namespace=shop only=Deployment/api workload=Service/web
          release             | roll-back    | Deployment/api  | argocd pause     | release-rollback argoNamespace=argo namespace=shop workload=Deployment/api
          release             | roll-back    | Deployment/api  | flux direct      | release-rollback namespace=shop workload=Deployment/api
          release             | roll-back    | Deployment/api  | flux corrected   | ''
          release             | roll-back    | Deployment/api  | flux manual      | ''
          release             | roll-back    | Deployment/api  | controller       | ''
          memory-limit        | raise-memory | Deployment/api  | argocd pause     | pod-oom-eviction-recover argoNamespace=argo namespace=shop workload=Deployment/api
          memory-limit        | raise-memory | CronJob/bill    | ''               | ''
          memory-leak         | manual       | Deployment/api  | ''               | ''
          memory-leak         | raise-memory | Deployment/api  | ''               | ''
          cpu-throttled       | raise-cpu    | Deployment/api  | argocd pause     | ''
          scaled-to-zero      | set-field    | Deployment/api  | argocd pause 3   | release-rollback argoNamespace=argo namespace=shop workload=Application/store
          scaled-to-zero      | set-field    | Deployment/api  | argocd pause     | ''
          api-forbidden       | set-field    | Role/reader     | ''               | ''
          api-forbidden       | set-field    | Role/reader     | flux git         | ''
          finalizer           | set-field    | Service/api     | ''               | ''
          config-changed      | manual       | ConfigMap/c     | flux git         | gitops-fix namespace=shop only=ConfigMap/c workload=Service/web
          config-changed      | manual       | ConfigMap/c     | argocd corrected | argocd-sync-recover application=store namespace=argo
          config-changed      | manual       | Secret/c        | flux             | ''
          config-stale        | restart      | Deployment/api  | flux             | workload-diagnose namespace=shop workload=Service/web
          node-cordoned       | uncordon     | Node/n1         | ''               | workload-diagnose namespace=shop workload=Service/web
          node-tainted        | remove-taint | Node/n1         | ''               | workload-diagnose namespace=shop workload=Service/web
          image-missing still-running | manual       | Deployment/api  | ''               | image-pull-recover namespace=shop workload=Deployment/api
          image-missing       | manual       | Deployment/api  | ''               | ''
          evicted             | manual       | Deployment/api  | flux             | pod-oom-eviction-recover namespace=shop workload=Deployment/api
          node-down           | manual       | Node/n1         | ''               | node-replace node=n1
          node-pressure       | manual       | Node/n1         | ''               | node-retire node=n1
          node-slow           | manual       | Node/n1         | ''               | node-retire node=n1
          noisy-neighbour n1  | manual       | Pod/miner       | ''               | node-load-relieve node=n1 resource=cpu
          volume-filling      | grow-volume  | PersistentVolumeClaim/db | ''               | volume-capacity-iops-recover volume=shop/db
          webhook unreachable | set-field    | MutatingWebhookConfiguration/w | ''               | admission-webhook-bypass bypass=true
          webhook unreachable | manual       | MutatingWebhookConfiguration/w | ''               | admission-webhook-bypass bypass=false
          webhook             | manual       | Deployment/api  | ''               | ''
          network-policy      | delete       | NetworkPolicy/p | ''               | network-policy-restore delete=true namespace=shop policy=p
          network-policy      | delete       | NetworkPolicy/p | flux             | ''
          job-failed          | rerun        | Job/bill        | ''               | batch-rerun job=bill namespace=shop
          """)
  void eachRowNamesARunbookThatAcceptsItsParameters(
      String kind, String action, String object, String control, String expected) {
    String[] words = control.split(" ", -1);
    Offer offer = SHIPPED.of(cause(kind, action, object, words[0]), trace(words));

    assertThat(shown(offer)).isEqualTo(expected);
    if (!expected.isEmpty()) {
      for (Parameter parameter : parameters(offer.runbook())) {
        String value = offer.parameters().get(parameter.name());
        assertThat(
                value == null
                    ? !parameter.required()
                    : ParameterReading.of(parameter, value) instanceof ParameterReading.Good)
            .as(parameter.name())
            .isTrue();
      }
    }
  }

  @Test
  void everyFixHasACauseAndPassesOnlyDeclaredParameters() {
    assertThat(Stream.of(CauseKind.values()).flatMap(cause -> FixTable.fixes(cause).stream()))
        .contains(FixKind.values());
    assertThat(Stream.of(FixKind.values()).flatMap(fix -> FixTable.rows(fix).stream()))
        .allSatisfy(row ->
            assertThat(parameters(row.runbook()))
                .map(Parameter::name)
                .containsAll(row.parameters().keySet()));
  }

  @Test
  void theFirstMatchingRowOfATeamComesBeforeAllShippedRows() {
    List<CauseKind> leak = List.of(CauseKind.MEMORY_LEAK);
    FixLookup offers =
        new FixLookup(
            List.of(
                new TeamRow(leak, List.of("billing"), "elsewhere", Map.of()),
                new TeamRow(
                    leak,
                    List.of("shop"),
                    "heap-dump",
                    Map.of("app", "${cause.namespace}/${cause.name}", "pod", "Pod/${cause.pod}")),
                new TeamRow(leak, List.of(), "later", Map.of())),
            "shop",
            "Pod/web-1",
            "Deployment/web");
    List<Cause> causes =
        Stream.of(
                cause("node-down", "manual", "Node/n1", ""),
                cause("release", "roll-back", "Deployment/web", ""),
                cause("memory-leak", "roll-back", "Deployment/api", ""))
            .map(cause -> cause.with(offers.of(cause, Optional.empty())))
            .toList();

    assertThat(shown(FixLookup.first(causes))).isEqualTo("heap-dump app=shop/api");
    assertThat(FixLookup.first(causes).shipped()).isEqualTo("workload-diagnose");
    assertThat(shown(FixLookup.first(causes.subList(0, 2))))
        .isEqualTo("workload-diagnose namespace=shop workload=Deployment/web");
  }

  @Test
  void theManualShowsTheTable() throws IOException {
    Path page = Path.of("../docs/reference/fixes.md");
    String written = Files.readString(page);
    String expected = written.substring(0, written.indexOf("-->")) + "-->\n\n" + FixesPage.tables();
    if (Boolean.getBoolean("tasuki.write-docs")) {
      Files.writeString(page, expected);
    }
    assertThat(Files.readString(page))
        .as("%s is stale; run this test with -Dtasuki.write-docs=true", page)
        .isEqualTo(expected);
  }

  private static List<Parameter> parameters(String runbook) {
    return LIBRARY.find(runbook).orElseThrow().definition().parameters();
  }

  private static String shown(Offer offer) {
    return offer.runbook()
        + offer.parameters().entrySet().stream()
            .map(one -> " " + one)
            .collect(Collectors.joining());
  }

  private static Cause cause(String kindAndReason, String action, String object, String tool) {
    String[] words = (kindAndReason + " ").split(" ", -1);
    Map<String, Object> cause =
        Map.of(
            "kind",
            words[0],
            "reason",
            words[1],
            "related",
            true,
            "namespace",
            "shop",
            "object",
            object,
            "fix",
            Map.of("action", action),
            "managedBy",
            Map.of("tool", tool));
    return Json.convert(
            completed(Diagnose.CONTRACT, Map.of("causes", List.of(cause))), Diagnose.Output.class)
        .causes()
        .getFirst();
  }

  private static Optional<TraceFault.Output> trace(String[] words) {
    if (words.length == 1) {
      return Optional.empty();
    }
    Map<String, Object> deployer =
        Map.of(
            "kind",
            words[0].equals("argocd") ? "Application" : "Kustomization",
            "namespace",
            "argo",
            "name",
            "store",
            "goodSync",
            words.length > 2 ? Long.parseLong(words[2]) : -1L);
    return Optional.of(
        Json.convert(
            completed(TraceFault.CONTRACT, Map.of("way", words[1], "deployer", deployer)),
            TraceFault.Output.class));
  }

  private static Object completed(ActionContract<?, ?> action, Map<String, Object> given) {
    return AnswerCompletion.complete(action.facts(new TreeMap<>()), given).answer();
  }
}
