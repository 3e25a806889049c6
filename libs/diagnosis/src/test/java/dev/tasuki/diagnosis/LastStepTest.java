package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Lead;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of a healthy, noisy shop, each with the answer that goes the last step. */
class LastStepTest {
  private static final Snapshot HEALTHY = Recordings.software("shop-healthy");

  private static Snapshot adding(Snapshot snapshot, String kind, String name, String fields) {
    return Recordings.adding(snapshot, kind, name, fields.replace('\'', '"'));
  }

  private static Snapshot warning(
      Snapshot snapshot, String kind, String name, String reason, Duration age) {
    return adding(
        snapshot,
        "Event",
        "e1",
        "'type':'Warning','reason':'%s','message':'it went wrong','lastTimestamp':'%s','involvedObject':{'kind':'%s','name':'%s'}"
            .formatted(reason, snapshot.at().minus(age), kind, name));
  }

  @Test
  void aServiceForAnotherProtocolThanItsPodsIsPutRight() {
    Snapshot udp =
        Recordings.setting(
            HEALTHY,
            "Service/api",
            "/spec/ports",
            "[{'port':8000,'protocol':'UDP','targetPort':8000}]");
    Snapshot both =
        Recordings.setting(
            HEALTHY,
            "Service/api",
            "/spec/ports",
            "[{'port':8000,'protocol':'UDP','targetPort':8000},{'port':8000,'targetPort':8000}]");

    assertThat(Recordings.causes(udp)).containsExactly("service-protocol Service/api set-field");
    assertThat(Recordings.causes(both)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          HTTPRoute.gateway.networking.k8s.io|'rules':[{'backendRefs':[{'name':'api','port':8000}]}]|false
          HTTPRoute.gateway.networking.k8s.io|'rules':[{'backendRefs':[{'name':'api','port':8080}]}]|true
          HTTPRoute.gateway.networking.k8s.io|'rules':[{'backendRefs':[{'name':'canary','port':80,'weight':0}]}]|false
          VirtualService.networking.istio.io|'http':[{'route':[{'destination':{'host':'apii'}}]}]|true
          VirtualService.networking.istio.io|'http':[{'route':[{'destination':{'host':'api'},'weight':100},{'destination':{'host':'canary'}}]}]|false
          """)
  void aRouteThatLeadsNowhereIsACause(String kind, String spec, boolean broken) {
    assertThat(Recordings.causes(adding(HEALTHY, kind, "r", "'spec':{" + spec + "}")))
        .isEqualTo(broken ? List.of("ingress " + kind + "/r manual") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"Ready,False,true", "Degraded,True,true", "Ready,True,false", "Paused,False,false"})
  void aBadConditionOfACustomResourceIsALeadAndNoCause(String type, String status, boolean bad) {
    Diagnose.Output found =
        Diagnoser.of(
            adding(
                HEALTHY,
                "Certificate.cert-manager.io",
                "tls",
                "'status':{'conditions':[{'type':'%s','status':'%s','reason':'Why'}]}"
                    .formatted(type, status)));

    assertThat(found.causes()).isEmpty();
    assertThat(found.leads())
        .extracting(Lead::object)
        .isEqualTo(bad ? List.of("Certificate.cert-manager.io/tls") : List.of());
  }

  @Test
  void onlyAFreshWarningIsALead() {
    assertThat(
            Diagnoser.of(
                    warning(
                        HEALTHY, "Service", "web", "SyncLoadBalancerFailed", Duration.ofMinutes(1)))
                .leads())
        .extracting(Lead::object)
        .containsExactly("Service/web");
    assertThat(
            Diagnoser.of(
                    warning(
                        HEALTHY,
                        "Service",
                        "web",
                        "SyncLoadBalancerFailed",
                        Duration.ofMinutes(40)))
                .leads())
        .isEmpty();
  }

  @Test
  void anIngressIsACauseOnlyWhileItHasNoAddress() {
    Snapshot warned =
        warning(HEALTHY, "Ingress", "shop", "FailedBuildModel", Duration.ofMinutes(1));

    assertThat(Recordings.causes(adding(warned, "Ingress", "shop", "'status':{}")))
        .containsExactly("ingress Ingress/shop manual");
    assertThat(
            Recordings.causes(
                adding(
                    warned,
                    "Ingress",
                    "shop",
                    "'status':{'loadBalancer':{'ingress':[{'ip':'10.0.0.1'}]}}")))
        .isEmpty();
  }

  @Test
  void aCronJobIsACauseOnlyUntilItStartsAJobAgain() {
    Snapshot warned =
        warning(HEALTHY, "CronJob", "sync", "FailedNeedsStart", Duration.ofMinutes(1));
    Function<Instant, List<String>> scheduled =
        at ->
            Recordings.causes(
                adding(warned, "CronJob", "sync", "'status':{'lastScheduleTime':'" + at + "'}"));

    assertThat(scheduled.apply(HEALTHY.at().minus(Duration.ofDays(3))))
        .containsExactly("cronjob CronJob/sync manual");
    assertThat(scheduled.apply(HEALTHY.at())).isEmpty();
  }

  @Test
  void aWorkloadThatIsMarkedAsIdleIsNotScaledUp() {
    Snapshot marked =
        Recordings.setting(
            Recordings.software("shop-redis-scaled-to-zero"),
            "Deployment/redis",
            "/metadata/annotations",
            "{'tasuki.dev/intended':'idle'}");

    assertThat(Recordings.causes(marked)).containsExactly("scaled-to-zero Deployment/redis manual");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'accessModes':['ReadWriteMany']|Available|access-mode
          'resources':{'requests':{'storage':'5Gi'}}|Available|capacity
          'selector':{'matchLabels':{'disk':'ssd'}}|Available|selector
          'storageClassName':'fast'|Available|storage-class
          'accessModes':['ReadWriteOnce']|Released|taken
          'accessModes':['ReadWriteOnce']|Available|``
          """)
  void anUnboundClaimIsComparedWithTheVolumes(String spec, String phase, String reason) {
    Snapshot pending =
        Recordings.setting(
            Recordings.of("storage-class-missing.broken"),
            "PersistentVolumeClaim/",
            "/spec",
            "{" + spec + "}");
    String volume =
        "{'kind':'PersistentVolume','metadata':{'name':'v'},'spec':{'accessModes':['ReadWriteOnce'],'capacity':{'storage':'1Gi'}},'status':{'phase':'"
            + phase
            + "'}}";

    assertThat(
            Diagnoser.of(Recordings.with(pending, volume.replace('\'', '"'))).causes().getFirst())
        .extracting(Cause::kind, Cause::reason)
        .containsExactly(CauseKind.CLAIM_UNBOUND, reason);
  }

  @ParameterizedTest
  @CsvSource({
    "services,7,quota ResourceQuota/q manual",
    "services,8,service-missing Service/db manual",
    "secrets,7,service-missing Service/db manual"
  })
  void aQuotaIsBlamedForAMissingServiceOnlyIfItLeavesNoRoomForOne(
      String resource, int hard, String cause) {
    Snapshot snapshot =
        adding(
            Recordings.of("service-deleted.broken"),
            "ResourceQuota",
            "q",
            "'spec':{'hard':{'%1$s':'%2$d'}},'status':{'used':{'%1$s':'7'}}"
                .formatted(resource, hard));

    assertThat(Recordings.causes(snapshot)).containsExactly(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTP probe failed with statuscode: 404|path
          HTTP probe failed with statuscode: 503|unhealthy
          net/http: HTTP/1.x transport connection broken: malformed HTTP response|protocol
          http: server gave HTTP response to HTTPS client|protocol
          """)
  void whatIsWrongWithAProbeIsNamed(String said, String reason) {
    Snapshot snapshot = Recordings.of("readiness-probe.broken");
    for (ApiObject event :
        snapshot.objects().stream()
            .filter(one -> one.text("/reason").equals("Unhealthy"))
            .toList()) {
      snapshot =
          Recordings.setting(
              snapshot, event.id(), "/message", Json.write("Readiness probe failed: " + said));
    }
    Snapshot later =
        new Snapshot(
            snapshot.at().plusSeconds(60),
            snapshot.asked(),
            snapshot.objects(),
            snapshot.logs(),
            snapshot.answered(),
            snapshot.unread());

    assertThat(Diagnoser.of(later).causes().getFirst())
        .extracting(Cause::kind, Cause::reason)
        .containsExactly(CauseKind.READINESS_PROBE, reason);
  }

  @ParameterizedTest
  @CsvSource({"apii,true", "api,false"})
  void aNewServiceThatAnIngressSendsToMustSelectPods(String app, boolean wrong) {
    Snapshot service =
        adding(
            HEALTHY,
            "Service",
            "shop",
            "'spec':{'selector':{'app':'%s'},'ports':[{'port':80,'targetPort':8000}]}"
                .formatted(app));
    Snapshot routed =
        adding(
            service,
            "Ingress",
            "shop",
            "'spec':{'defaultBackend':{'service':{'name':'shop','port':{'number':80}}}},'status':{'loadBalancer':{'ingress':[{'ip':'192.0.2.1'}]}}");

    assertThat(Diagnoser.of(routed).causes())
        .extracting(cause -> cause.kind() + " " + cause.object())
        .isEqualTo(wrong ? List.of("SERVICE_SELECTOR Service/shop") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"http://inventorry:8080,true", "http://inventory:8080,false"})
  void aMistypedAddressIsALeadWhileNoLogComplainsOfIt(String address, boolean lead) {
    Snapshot edited =
        Recordings.setting(
            HEALTHY,
            "Deployment/cart",
            "/spec/template/spec/containers",
            "[{'name':'cart','env':[{'name':'STOCK_URL','value':'%s'}]}]".formatted(address));

    Diagnose.Output found = Diagnoser.of(edited);

    assertThat(found.causes()).isEmpty();
    assertThat(found.leads())
        .extracting(Lead::object)
        .isEqualTo(lead ? List.of("Deployment/cart") : List.of());
  }
}
