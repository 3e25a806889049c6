package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.RunJob;
import dev.tasuki.catalogue.kubernetes.RunJob.Input;
import dev.tasuki.catalogue.kubernetes.RunJob.Output;
import dev.tasuki.catalogue.kubernetes.Written;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Runs an allowed image once as a Job. */
public record RunJobHandler(KubernetesClients clients, PodWorks works, InstantSource clock)
    implements PreparingHandler<Input, Output>, CleaningHandler<Input> {
  private static final String MAIN = "main";

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    StepJob.noteRunning(attempt, input.namespace());
    return prepare(input, attempt, List.of(), Function.identity());
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    StepJob.confirmEnded(clients, attempt, input.namespace());
  }

  /**
   * The same for a handler whose tool runs in the Job.
   *
   * @param purpose lines for approvers, before those of the Job
   */
  <O> Prepared<O> prepare(
      Input input, Attempt attempt, List<Text> purpose, Function<Output, O> reading) {
    PodWork.Image image = image(input);
    List<Text> effects = new ArrayList<>(purpose);
    effects.add(
        Text.of("job.runs", image.reference(), input.namespace(), input.within().toSeconds()));
    effects.add(Containers.arguments(input.args()));
    effects.add(
        input.serviceAccount().isEmpty()
            ? Text.of("job.tokenless")
            : Text.of("job.account", input.serviceAccount()));
    StepJob job =
        new StepJob(clients, attempt, clock, input.namespace(), input.within(), pod(input, image));
    return job.prepare(
        contract().name(),
        facts(input, image),
        effects,
        ended -> reading.apply(output(ended, attempt)));
  }

  private Output output(StepJob.Ended ended, Attempt attempt) {
    Optional<Pod> pod = ended.pod();
    Written log =
        pod.map(of ->
                Containers.log(
                    clients.reading(attempt.call()), works, of, MAIN, PodWorks.MOST_BYTES))
            .orElseGet(() -> PodWorks.missing("it had no pod, or its pod is gone"));
    return new Output(
        ended.madeNow(),
        ended.succeeded(),
        pod.map(of -> Containers.exitCode(of, MAIN)).orElse(-1L),
        ended.reason(),
        log,
        ended.job().getMetadata().getName(),
        pod.map(of -> of.getMetadata().getName()).orElse(""),
        ended.job().getMetadata().getUid());
  }

  private PodWork.Image image(Input input) {
    PodWork.Image image = works.image(input.image(), input.namespace());
    if (!input.serviceAccount().isEmpty() && !image.as(input.serviceAccount())) {
      throw PodWorks.refused(
          Text.of(
              "job.account-unlisted",
              input.image(),
              input.serviceAccount(),
              image.accounts().isEmpty()
                  ? Text.of("fact.none")
                  : String.join(", ", image.accounts())));
    }
    return image;
  }

  private static SortedMap<String, Object> facts(Input input, PodWork.Image image) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(RunJob.IMAGE, image.reference());
    facts.put(RunJob.ARGS, input.args());
    facts.put(RunJob.ACCOUNT, input.serviceAccount());
    return facts;
  }

  private static PodSpec pod(Input input, PodWork.Image image) {
    boolean token = !input.serviceAccount().isEmpty();
    PodSpecBuilder pod =
        Containers.podOfJob(token)
            .addNewContainer()
            .withName(MAIN)
            .withImage(image.reference())
            .withArgs(input.args())
            .withSecurityContext(Containers.restricted())
            .withResources(Containers.resources(input.cpuMillis(), input.memoryMib()))
            .endContainer();
    if (token) {
      pod.withServiceAccountName(input.serviceAccount());
    }
    return pod.build();
  }
}
