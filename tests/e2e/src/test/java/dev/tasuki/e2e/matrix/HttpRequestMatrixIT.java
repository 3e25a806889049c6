package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Barriers;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped {@code http.request} on an API that counts every request that it carries out. */
@OnlyInLongSuite
@Tag(LongSuite.KILLS)
final class HttpRequestMatrixIT {
  private static final String SYSTEMS =
      """
      outbound: { allow-loopback: true }
      systems:
        shop:
          kind: http
          url: "URL"
          requests:
            - { method: POST, path: "/ask/{id}", risk: reversible }
            - { method: POST, path: "/token/{id}", risk: reversible, idempotency-header: Idempotency-Key }
            - { method: POST, path: "/probe/{id}", risk: reversible, probe: "/probe/{id}" }
            - { method: POST, path: "/raised/{id}", risk: dangerous }
        moved:
          kind: http
          url: "URL/old"
          requests:
            - { method: POST, path: "/moved-token/{id}", risk: reversible, idempotency-header: Idempotency-Key }
            - { method: POST, path: "/moved-probe/{id}", risk: reversible, probe: "/moved-probe/{id}" }
      """;

  private static final String RUNBOOK =
      """
      runbook: order
      title: Order and take it back
      category: test
      owner: "@sre"
      target: none
      steps:
        - id: order
          gate: Order it?
          action: http.request
          with: { system: shop, method: POST, path: "/KIND/{id}", params: { id: RUN }, body: { made: true } }
          undo:
            - action: http.request
              with: { system: shop, method: POST, path: "/KIND/{id}", params: { id: RUN-undo }, body: { made: true } }
        - finish: { outcome: failed, message: It is to be taken back }
      """;

  private final Barriers<Request> barriers = new Barriers<>();
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();

  @AutoClose private final LoopbackHttp shop = LoopbackHttp.start(0, this::answer);
  @AutoClose private final Rig rig = new Rig();

  private record Hit(String run, String kind, String path, At at, Barrier barrier) {}

  private Optional<Response> answer(Request request) throws InterruptedException {
    if (request.method().equals("GET")) {
      return Optional.of(
          Response.json(effects.contains(request.path()) ? 200 : 404, Map.of("made", true)));
    }
    if (!barriers.pass(request, Moment.BEFORE_EFFECT)) {
      return Optional.empty();
    }
    String key = request.header("idempotency-key");
    if (key.isEmpty() || keys.add(key)) {
      effects.add(request.path());
    }
    return barriers.pass(request, Moment.AFTER_EFFECT)
        ? Optional.of(Response.json(201, Map.of("made", true)))
        : Optional.empty();
  }

  @Test
  void aKilledWorkerLeavesOneEffectOrAQuestion(@TempDir Path folder) throws IOException {
    String yaml = SYSTEMS.replace("URL", shop.url());
    NamedSystems systems = systems(folder, yaml);
    rig.systems(yaml);
    rig.startWorker("a", rig.temporalPort());
    List<Hit> hits = new ArrayList<>();
    for (String kind : List.of("ask", "token", "probe")) {
      for (At at : List.of(At.DURING_CALL, At.ON_ITS_WAY, At.AFTER_EFFECT)) {
        hits.add(start(systems, kind, "", at));
      }
      hits.add(start(systems, kind, "-undo", At.AFTER_EFFECT));
    }
    List<Hit> moved =
        List.of(
            start(systems, "moved-token", "", At.AFTER_EFFECT),
            start(systems, "moved-probe", "", At.AFTER_EFFECT));
    hits.addAll(moved);
    String waiting = rig.name("waiting");
    rig.person(rig.start(waiting, runbook(systems, "moved-token", waiting))).awaitApprovalRequest();
    Together.each(hits, hit -> rig.person(hit.run()).awaitApprovalRequest());
    Together.each(hits, hit -> rig.person(hit.run()).approve());
    hits.forEach(hit -> hit.barrier().awaitReached(Duration.ofMinutes(2)));

    rig.killWorker("a");
    for (Hit hit : hits) {
      if (hit.at() == At.ON_ITS_WAY) {
        hit.barrier().release();
      } else {
        hit.barrier().drop();
      }
    }
    rig.systems(yaml.replace("/old", "/new"));
    rig.startWorker("a", rig.temporalPort());

    hits.removeAll(moved);
    Together.each(hits, this::assertOneEffectEach);
    moved.forEach(this::assertHeld);
    assertAsksAgain(waiting);
    assertRefused(
        systems(folder, yaml.replace("/ask/{id}\",", "/ask/{id}\", idempotency-header: Key,")),
        "ask",
        "counts on an idempotency-header");
    assertRefused(
        systems(folder, yaml.replace("dangerous", "reversible")),
        "raised",
        "declares it as dangerous");
  }

  /** Neither its key nor a probe means anything at the new url. */
  private void assertHeld(Hit hit) {
    RunView held = rig.person(hit.run()).await("is held", view -> !view.open().held().isEmpty());
    assertThat(held.open().held().getFirst().code()).isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
    assertThat(effects)
        .filteredOn(effect -> effect.endsWith(hit.run()))
        .containsExactly(hit.path());
  }

  /** Its approval request showed the old url. */
  private void assertAsksAgain(String run) {
    Responder person = rig.person(run);
    RunView first = person.awaitApprovalRequest();
    int revision = first.open().approvals().getFirst().revision();
    person.decide(first);
    person.await(
        "asks again",
        view -> view.open().approvals().stream().anyMatch(it -> it.revision() > revision));
    assertThat(effects).noneMatch(effect -> effect.contains(run));
    person.attend();
    assertThat(effects)
        .filteredOn(effect -> effect.contains(run))
        .containsExactly("/new/moved-token/" + run, "/new/moved-token/" + run + "-undo");
  }

  /** The starter's {@code tasuki.yml} is less cautious than the worker's. */
  private void assertRefused(NamedSystems ofStarter, String kind, String why) {
    String run = rig.name("refused");
    Responder person = rig.person(rig.start(run, runbook(ofStarter, kind, run)));
    person.approve();
    RunView held = person.await("is held", view -> !view.open().held().isEmpty());
    assertThat(held.open().held().getFirst().why()).contains(why);
    assertThat(effects).noneMatch(effect -> effect.contains(run));
  }

  private static NamedSystems systems(Path folder, String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), yaml);
    return ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow().systems();
  }

  private Hit start(NamedSystems systems, String kind, String step, At at) {
    String run = rig.name(kind);
    String path = (kind.startsWith("moved") ? "/old/" : "/") + kind + "/" + run + step;
    Barrier barrier =
        barriers.hold(
            request -> request.path().equals(path),
            at == At.AFTER_EFFECT ? Moment.AFTER_EFFECT : Moment.BEFORE_EFFECT);
    return new Hit(rig.start(run, runbook(systems, kind, run)), kind, path, at, barrier);
  }

  private static PinnedRunbook runbook(NamedSystems systems, String kind, String run) {
    String text = RUNBOOK.replace("shop", kind.startsWith("moved") ? "moved" : "shop");
    RunbookChecker.Outcome checked =
        RunbookChecker.check(
            new SourceText("order.yaml", text.replace("KIND", kind).replace("RUN", run)),
            systems.declaredIn(StandardCatalogue.get()));
    return checked.runbook().orElseThrow(() -> new AssertionError(checked.problems())).pin();
  }

  private void assertOneEffectEach(Hit hit) {
    Responder person = rig.person(hit.run());
    RunView settled =
        person.await("ends or asks", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(settled.open().held())
        .as("%s: %s", hit, settled)
        .extracting(HeldStep::code)
        .isEqualTo(
            hit.kind().equals("ask") ? List.of(RunbookError.OUTCOME_UNKNOWN.id()) : List.of());
    int happened = Collections.frequency(effects, hit.path());
    settled
        .open()
        .held()
        .forEach(held -> person.order(settled, held, happened > 0 ? WayOn.DONE : WayOn.RETRY));

    RunView end = person.await("ends", view -> view.state().ended());
    String path = "/" + hit.kind() + "/" + hit.run();
    assertThat(effects)
        .filteredOn(effect -> effect.matches(path + "(-undo)?"))
        .as("%s: %s", hit, end)
        .containsExactly(path, path + "-undo");
    assertThat(rig.journal.of(hit.run(), "intent")).hasSizeGreaterThanOrEqualTo(2);
    rig.journal.assertComplete(end);
  }
}
