package dev.tasuki.diagnosis;

import static dev.tasuki.diagnosis.Recordings.editing;
import static dev.tasuki.diagnosis.Recordings.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private static final Snapshot RELEASED =
      Recordings.of("wrong-port-after-unrelated-release.healthy");

  @Test
  void aSyncOfArgoCdHasItsCommitsAndWhoStartedIt() {
    Snapshot snapshot =
        editing(
            RELEASED,
            "Deployment/web",
            web ->
                web.putObject(ApiObject.MANAGED_BY)
                    .put("tool", "argocd")
                    .put("name", "shop")
                    .put("namespace", ""));
    assertThat(Reads.next(snapshot)).contains(new Read.One("Application", "argocd", "shop"));
    String application =
        """
        {"kind":"Application","metadata":{"namespace":"argocd","name":"shop"},"status":{"history":[
          {"deployedAt":"2026-01-05T09:00:00Z","revision":"%s","initiatedBy":{"automated":true}},
          {"deployedAt":"%s","revision":"%s","initiatedBy":{"username":"admin"}}]}}\
        """
            .formatted("a".repeat(40), snapshot.at(), "b".repeat(40));
    assertThat(Diagnoser.of(Recordings.with(snapshot, application)).changes())
        .filteredOn(change -> change.object().equals("Application/shop"))
        .extracting(Change::by, Change::before, Change::after)
        .containsExactly(tuple("admin", "aaaaaaa", "bbbbbbb"));
  }

  @Test
  void anEarlierValueThatOnlyHelmHasIsSaidToBeUnread() {
    Snapshot snapshot =
        editing(
            Recordings.of("service-selector.broken"),
            "Service/db",
            service -> {
              service.remove(ApiObject.LAST_APPLIED);
              service
                  .putObject(ApiObject.MANAGED_BY)
                  .put("tool", "helm")
                  .put("name", "shop")
                  .put("namespace", "");
            });
    assertThat(Diagnoser.of(snapshot).details().english())
        .contains("Service/db in Secrets, which are not read", "helm get manifest shop");
  }

  @Test
  void aRollbackByTasukiHasTheValuesThatItPutBack() {
    Snapshot snapshot =
        editing(
            RELEASED,
            "ReplicaSet/web-6db",
            set ->
                set.withObject("/metadata/annotations")
                    .put("deployment.kubernetes.io/revision", "3"));
    snapshot =
        editing(
            snapshot,
            "Deployment/web",
            web ->
                web.withArray("/metadata/managedFields")
                    .add(
                        json(
                            """
                            {"manager":"fabric8-kubernetes-client","operation":"Update","time":"%s",
                             "fieldsV1":{"f:metadata":{"f:annotations":{"f:tasuki.dev/rolled-back-by":{}}},"f:spec":{"f:template":{}}}}\
                            """
                                .formatted(RELEASED.at()))));
    assertThat(Diagnoser.of(snapshot).changes().getFirst())
        .extracting(Change::by, Change::before, Change::after)
        .containsExactly("tasuki", "127.0.0.1:5000/app:v2", "127.0.0.1:5000/app:v1");
  }

  @Test
  void aRestartByTasukiIsInTheTimeline() {
    Snapshot snapshot =
        editing(
            RELEASED,
            "ReplicaSet/web-5bf",
            set ->
                set.withObject("/spec/template/metadata/annotations")
                    .put("tasuki.dev/restarted-by", "5f2a"));
    assertThat(Diagnoser.of(snapshot).changes())
        .extracting(Change::object, Change::by, Change::field)
        .contains(tuple("Deployment/web", "tasuki", "tasuki.dev/restarted-by"));
  }
}
