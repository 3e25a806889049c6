package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.NetCheck;
import dev.tasuki.catalogue.kubernetes.NetCheck.Input;
import dev.tasuki.catalogue.kubernetes.NetCheck.Output;
import dev.tasuki.catalogue.kubernetes.NetCheck.Reached;
import dev.tasuki.catalogue.kubernetes.Written;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tests network connectivity from inside a namespace. */
public record NetCheckHandler(KubernetesClients clients, PodWorks works, InstantSource clock)
    implements PreparingHandler<Input, Output> {
  private static final int LOG_BYTES = 4 * 1024;
  private static final int SHOWN_TARGETS = 18;

  /**
   * Exit codes of a check that gave no result: it did not finish, the shell could not run its
   * program, it never started, or it was killed.
   */
  private static final Set<Long> NOT_ASKED = Set.of(-1L, 126L, 127L, 128L, 137L);

  private static final long CPU_MILLIS = 10;
  private static final long MEMORY_MIB = 32;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    List<NetTarget> targets = input.targets().stream().map(NetTarget::of).toList();
    PodWork.Image image = works.image(input.image(), input.namespace());
    List<Text> effects = new ArrayList<>();
    effects.add(Text.of("netcheck.runs", image.reference(), input.namespace(), targets.size()));
    effects.addAll(Effects.first(SHOWN_TARGETS, Effects.data(input.targets())));
    return job(input, image, targets, attempt)
        .prepare(
            contract().name(),
            facts(input, image),
            effects,
            ended -> output(targets, ended, attempt));
  }

  private Output output(List<NetTarget> targets, StepJob.Ended ended, Attempt attempt) {
    List<Reached> results = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      results.add(reached(targets.get(i), container(i), ended, attempt));
    }
    return new Output(
        ended.madeNow(),
        results.stream().allMatch(Reached::ok),
        results.stream().filter(Reached::notAsked).map(Reached::target).toList(),
        results,
        ended.job().getMetadata().getName());
  }

  private static Map<String, Object> facts(Input input, PodWork.Image image) {
    return Map.of(NetCheck.IMAGE, image.reference(), NetCheck.TARGETS, input.targets());
  }

  private static String container(int number) {
    return "t" + number;
  }

  private StepJob job(Input input, PodWork.Image image, List<NetTarget> targets, Attempt attempt) {
    List<Container> containers = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      List<String> argv = targets.get(i).argv();
      containers.add(
          new ContainerBuilder()
              .withName(container(i))
              .withImage(image.reference())
              .withCommand(argv.getFirst())
              .withArgs(argv.subList(1, argv.size()))
              .withSecurityContext(Containers.restricted())
              .withResources(Containers.resources(CPU_MILLIS, MEMORY_MIB))
              .build());
    }
    return new StepJob(
        clients,
        attempt,
        clock,
        input.namespace(),
        input.within(),
        Containers.podOfJob(/* token= */ false).withContainers(containers).build());
  }

  private Reached reached(
      NetTarget target, String container, StepJob.Ended ended, Attempt attempt) {
    long exitCode = ended.pod().map(pod -> Containers.exitCode(pod, container)).orElse(-1L);
    String kubelet = ended.pod().map(pod -> Containers.whyEnded(pod, container)).orElse("");
    if (exitCode < 0 || (exitCode > 0 && !kubelet.isEmpty())) {
      return new Reached(
          target.text(), false, true, exitCode, exitCode < 0 ? ended.reason() : kubelet);
    }
    Written log =
        Containers.log(
            clients.reading(attempt.call()),
            works,
            ended.pod().orElseThrow(),
            container,
            LOG_BYTES);
    String text = (log.missing().isEmpty() ? log.text() : "no log: " + log.missing()).strip();
    return new Reached(
        target.text(),
        exitCode == 0,
        NOT_ASKED.contains(exitCode),
        exitCode,
        text.length() <= FlatFields.TEXT ? text : text.substring(text.length() - FlatFields.TEXT));
  }
}
