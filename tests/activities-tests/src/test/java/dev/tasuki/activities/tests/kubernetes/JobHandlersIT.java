package dev.tasuki.activities.tests.kubernetes;

import static dev.tasuki.activities.tests.kubernetes.Refusals.assertRefused;
import static dev.tasuki.activities.tests.kubernetes.Refusals.assertStale;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.container.RunJobHandler;
import dev.tasuki.catalogue.kubernetes.NetCheck;
import dev.tasuki.catalogue.kubernetes.RunJob;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.payload.PayloadMemory;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.sandbox.recorded.RecordedStatus;
import dev.tasuki.values.error.RunbookError;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Jobs of the allowed images, with no right that their contracts do not name. kwok runs no program:
 * it ends pods, or the test does as a kubelet would.
 */
class JobHandlersIT {
  private static final String HELD = "held";
  private static final int TAIL = 16 * 1024;

  @RegisterExtension private final Shop shop = Shop.withNodes(1);
  private final ClusterHandlers onCluster = shop.onCluster();
  private final PayloadStore store = new PayloadMemory();

  private HandlersOnCluster running() {
    return onCluster.handlersOf(
        HandlersOnCluster.permissions(RunJob.CONTRACT), Works.of(1, Optional.of(store)));
  }

  private RunJob.Input job(String... args) {
    return of("tools", "", args);
  }

  private RunJob.Input of(String image, String account, String... args) {
    return new RunJob.Input(
        image, shop.namespace(), List.of(args), account, Duration.ofMinutes(10), 100, 64);
  }

  private List<Job> jobs() {
    return shop.client().batch().v1().jobs().inNamespace(shop.namespace()).list().getItems();
  }

  private long made() {
    return onCluster.accepted("create", "jobs");
  }

  /** As a kubelet would, once the program has ended. */
  private void fails(int exitCode) {
    shop.awaitRunning(1);
    Pod pod = shop.pods().getFirst();
    shop.give(
        shop.pod(pod.getMetadata().getName()),
        RecordedStatus.named("pod/failed").exitCode(exitCode));
  }

  @Test
  void aJobRunsOnceAndItsWordsAreReadMasked() {
    shop.restricted();
    SharedControlPlane.containersWrote("release upgraded\npassword=hunter2 done\n");
    HandlersOnCluster handlers = running();
    Look look = handlers.look(RunJob.CONTRACT, job("upgrade", "shop"));
    assertThat(look.effects().toString()).contains("tools@sha256:0", "[upgrade, shop]");
    assertThat(jobs()).as("a look makes nothing").isEmpty();

    RunJob.Output output =
        handlers.output(
            RunJob.CONTRACT, job("upgrade", "shop"), RealAttempt.approved(look.facts()));

    assertThat(output.succeeded()).as(output.reason()).isTrue();
    assertThat(output.exitCode()).isZero();
    assertThat(output.log().missing()).isEmpty();
    assertThat(output.log().text()).contains("release upgraded", "***").doesNotContain("hunter2");
    assertThat(output.log().stored()).as("the end is all").isEmpty();
    Job job = jobs().getFirst();
    assertThat(output.uid()).isEqualTo(job.getMetadata().getUid());
    assertThat(job.getSpec().getBackoffLimit()).isZero();
    assertThat(job.getSpec().getTemplate().getSpec().getActiveDeadlineSeconds()).isEqualTo(600);
    assertThat(job.getSpec().getTemplate().getSpec().getAutomountServiceAccountToken()).isFalse();
    assertThat(job.getSpec().getTemplate().getSpec().getRestartPolicy()).isEqualTo("Never");
  }

  @Test
  void whatIsWrittenAtLengthGoesToTheStoreAndItsEndIntoTheAnswer() throws Exception {
    SharedControlPlane.containersWrote("a line of the log\n".repeat(3_000) + "the last line");
    HandlersOnCluster handlers = running();
    RunJob.Output output = handlers.output(RunJob.CONTRACT, job());

    assertThat(output.log().text()).endsWith("the last line\n").hasSize(TAIL);
    assertThat(output.log().bytes()).isGreaterThan(TAIL);
    assertThat(output.log().cut()).isFalse();
    assertThat(new String(store.get(output.log().stored()).orElseThrow(), StandardCharsets.UTF_8))
        .startsWith("a line of the log\n")
        .endsWith("the last line\n")
        .hasSize((int) output.log().bytes());
  }

  @Test
  void aJobOfALostAttemptIsFoundAgainAndItsExitCodeIsTold() {
    HandlersOnCluster handlers = running();
    RealAttempt first = RealAttempt.ungated();
    Attempt lost = new PacedAttempt(first, () -> {}).lostAfter(1);
    assertRefused(
        RunbookError.FENCED,
        () -> handlers.act(RunJob.CONTRACT, job(HELD), lost),
        "goes on by itself");
    assertThat(LeftOpen.in(lost.lastProgress())).isPresent();
    var another =
        new RunJobHandler(
            (_, _) -> shop.client(), Works.of(1, Optional.empty()), InstantSource.system());
    assertRefused(
        RunbookError.TARGET_TRANSIENT, () -> another.cleanUp(job(HELD), first), "has not ended");
    fails(3);

    RunJob.Output output = handlers.output(RunJob.CONTRACT, job(HELD), first.again());

    assertThat(output.changed()).isFalse();
    assertThat(output.succeeded()).isFalse();
    assertThat(output.exitCode()).isEqualTo(3);
    assertThat(output.reason()).contains("BackoffLimitExceeded");
    another.cleanUp(job(HELD), first);
    assertThat(jobs()).hasSize(1);
    shop.await(() -> made() == 1);
  }

  @Test
  void aJobOfThatNameThatIsAnotherOneIsLeftAlone() {
    HandlersOnCluster handlers = running();
    String token = RealAttempt.ungated().call().token();
    shop.client()
        .resource(
            new JobBuilder()
                .withNewMetadata()
                .withName(token)
                .withNamespace(shop.namespace())
                .endMetadata()
                .withNewSpec()
                .withSuspend(true)
                .withNewTemplate()
                .withNewSpec()
                .withRestartPolicy("Never")
                .addNewContainer()
                .withName("main")
                .withImage("nothing")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build())
        .create();

    assertRefused(
        RunbookError.TARGET_CONFLICT,
        () -> handlers.act(RunJob.CONTRACT, job()),
        "was not made by this step");
    assertThat(made()).isZero();
  }

  @Test
  void aJobThatWouldBeMadeOfSomethingElseNowIsNotTakenOver() {
    HandlersOnCluster handlers = running();
    assertThat(handlers.output(RunJob.CONTRACT, job("a")).succeeded()).isTrue();

    assertRefused(
        RunbookError.TARGET_CONFLICT,
        () -> handlers.act(RunJob.CONTRACT, job("b")),
        "of something else");
  }

  @Test
  void aJobHasATokenOnlyOfAnAccountThatIsAskedFor() {
    HandlersOnCluster handlers = running();
    RunJob.Input input = of("tools", "default");
    assertThat(handlers.output(RunJob.CONTRACT, input).succeeded()).isTrue();

    assertThat(jobs().getFirst().getSpec().getTemplate().getSpec())
        .satisfies(pod -> {
          assertThat(pod.getAutomountServiceAccountToken()).isTrue();
          assertThat(pod.getServiceAccountName()).isEqualTo("default");
        });
  }

  @Test
  void anImageOfAnotherDigestThanWasApprovedIsNotRun() {
    Look look = running().look(RunJob.CONTRACT, job());
    HandlersOnCluster handlers =
        onCluster.handlersOf(
            HandlersOnCluster.permissions(RunJob.CONTRACT), Works.of(2, Optional.empty()));
    assertStale(
        () -> handlers.act(RunJob.CONTRACT, job(), RealAttempt.approved(look.facts())), "image");
    assertThat(jobs()).isEmpty();
  }

  @Test
  void whatTheConfigurationDoesNotListIsNotRun() {
    HandlersOnCluster handlers = running();
    RunJob.Input elsewhere =
        new RunJob.Input("tools", "kube-system", List.of(), "", Duration.ofMinutes(1), 100, 64);
    Attempt attempt = RealAttempt.ungated();
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.act(RunJob.CONTRACT, of("other", ""), attempt),
        "it lists: plain, tools");
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.act(RunJob.CONTRACT, of("tools", "admin"), attempt),
        "it may as: default");
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.look(RunJob.CONTRACT, elsewhere, attempt),
        "in namespace \"kube-system\"");
    assertThat(jobs()).isEmpty();
  }

  private NetCheck.Input check(String... targets) {
    return new NetCheck.Input("tools", shop.namespace(), List.of(targets), Duration.ofMinutes(1));
  }

  private HandlersOnCluster checking(int digit) {
    return onCluster.handlersOf(
        HandlersOnCluster.permissions(NetCheck.CONTRACT), Works.of(digit, Optional.of(store)));
  }

  @Test
  void everyTargetIsAskedByAContainerOfOneJob() {
    shop.restricted();
    SharedControlPlane.containersWrote("200 0.012s");
    HandlersOnCluster handlers = checking(1);
    NetCheck.Input input =
        check(
            "dns://api.shop.svc",
            "tcp://db.shop.svc:5432",
            "tls://api.example.com:443",
            "http://api.shop.svc:8080/healthz");
    Look look = handlers.look(NetCheck.CONTRACT, input);
    assertThat(look.effects()).contains("dns://api.shop.svc");
    assertThat(jobs()).as("a look makes nothing").isEmpty();

    NetCheck.Output output =
        handlers.output(NetCheck.CONTRACT, input, RealAttempt.approved(look.facts()));

    assertThat(output.ok()).isTrue();
    assertThat(output.results()).extracting(NetCheck.Reached::target).isEqualTo(input.targets());
    assertThat(output.results())
        .allMatch(one -> one.ok() && one.exitCode() == 0 && one.text().equals("200 0.012s"));
    assertThat(jobs().getFirst().getSpec().getTemplate().getSpec().getContainers())
        .extracting(container -> container.getArgs().get(3))
        .containsExactly("dns", "tcp", "tls", "web");
  }

  @Test
  void whatCannotBeReachedIsTheAnswerAlsoAfterALostAttempt() {
    HandlersOnCluster handlers = checking(1);
    NetCheck.Input input = check("dns://held.example");
    RealAttempt first = RealAttempt.ungated();
    Attempt lost = new PacedAttempt(first, () -> {}).lostAfter(0);
    assertRefused(RunbookError.FENCED, () -> handlers.act(NetCheck.CONTRACT, input, lost), "lost");
    fails(1);

    NetCheck.Output output = handlers.output(NetCheck.CONTRACT, input, first.again());

    assertThat(output.ok()).isFalse();
    assertThat(output.changed()).isFalse();
    assertThat(output.results().getFirst().exitCode()).isEqualTo(1);
    assertThat(output.notAsked()).isEmpty();
    shop.await(() -> made() == 1);
  }

  @Test
  void aTargetForWhichTheImageHasNoProgramWasNotAsked() {
    HandlersOnCluster handlers = checking(1);
    NetCheck.Input input = check("tls://held.example:443");
    RealAttempt first = RealAttempt.ungated();
    Attempt lost = new PacedAttempt(first, () -> {}).lostAfter(0);
    assertRefused(RunbookError.FENCED, () -> handlers.act(NetCheck.CONTRACT, input, lost), "lost");
    fails(127);

    assertThat(handlers.output(NetCheck.CONTRACT, input, first.again()).notAsked())
        .isEqualTo(input.targets());
  }

  @Test
  void noCheckOfAnotherImageThanWasApprovedOrOfWhatIsNoTarget() {
    HandlersOnCluster handlers = checking(1);
    Look look = handlers.look(NetCheck.CONTRACT, check("dns://api.shop.svc"));
    assertRefused(
        RunbookError.INPUT_INVALID,
        () -> handlers.look(NetCheck.CONTRACT, check("dns://api;id")),
        "nothing that can be reached");
    NetCheck.Input other =
        new NetCheck.Input("other", shop.namespace(), List.of("dns://api"), Duration.ofMinutes(1));
    assertRefused(
        RunbookError.NOT_LISTED,
        () -> handlers.act(NetCheck.CONTRACT, other),
        "it lists: plain, tools");
    HandlersOnCluster others = checking(2);
    assertStale(
        () ->
            others.act(
                NetCheck.CONTRACT, check("dns://api.shop.svc"), RealAttempt.approved(look.facts())),
        "image");
    assertThat(jobs()).isEmpty();
  }
}
