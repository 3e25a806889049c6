package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.kubernetes.container.Containers;
import dev.tasuki.activities.kubernetes.container.Jobs;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpecBuilder;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each script a Job of its own, which has no deadline or TTL and stays until it is released.
 */
record JobSupply(
    ScriptNamespace namespace, JobRunner runner, RunnerGrant grant, InstantSource clock)
    implements PodSupply {
  @Override
  public PlaceDescription describe() {
    PodTemplateSpec template = template();
    Container main = template.getSpec().getContainers().getFirst();
    Map<String, String> details = new TreeMap<>();
    details.put("image", main.getImage());
    details.put("template", Json.digest(Json.tree(template)));
    switch (runner.source()) {
      case JobRunner.FromImage image ->
          details.put(
              "volumes",
              image.volumesFor(grant.identity()).stream()
                  .map(volume ->
                      (volume.source().isEmpty() ? "" : volume.source() + ":")
                          + volume.path()
                          + (volume.readOnly() ? ":ro" : ""))
                  .collect(Collectors.joining(" ")));
      case JobRunner.FromTemplate copied -> {
        details.put("workload", copied.workload().reference());
        details.put("container", main.getName());
        details.put("keep", String.join(" ", copied.keep()));
      }
    }
    details.values().removeIf(String::isEmpty);
    return new PlaceDescription(
        namespace.name() + "/Job", ScriptNamespace.account(template.getSpec()), details);
  }

  @Override
  public Optional<String> stateDirectory() {
    return Optional.of(IdlePod.STATE_DIRECTORY);
  }

  @Override
  public Map<String, String> inImage(List<String> paths) {
    return new ImageFiles(template().getSpec()).among(paths);
  }

  @Override
  public Optional<ContainerInstance> likeTheNext() {
    return grant
        .workload()
        .flatMap(workload ->
            new WorkloadSupply(
                    namespace, workload, Optional.empty(), grant.container(), Optional.empty())
                .likeTheNext());
  }

  @Override
  public Reservation reserve(String name, Function<ContainerInstance, Reservation> inside) {
    Job wanted = job(name);
    IdleJob job = new IdleJob(namespace, name);
    try {
      return inside.apply(job.start(wanted, !runner.hasApplicationIdentity(), clock));
    } catch (RuntimeException e) {
      job.abandon(e);
      throw e;
    }
  }

  @Override
  public boolean fits(String name, ContainerInstance container) {
    return new IdleJob(namespace, name)
        .find().filter(found -> Jobs.sameSpec(job(name), found)).stream()
            .flatMap(this::containers)
            .anyMatch(container::equals);
  }

  @Override
  public List<ContainerInstance> candidates(String prefix) {
    return Listing.all(
            namespace.reading().batch().v1().jobs().inNamespace(namespace.name()),
            "",
            IdlePod.LABEL,
            ScriptNamespace.MOST_OBJECTS)
        .stream()
        .filter(job -> job.getMetadata().getName().startsWith(prefix))
        .flatMap(this::containers)
        .toList();
  }

  @Override
  public void release(String name, Runnable removeFiles) {
    new IdleJob(namespace, name).delete();
  }

  private Stream<ContainerInstance> containers(Job job) {
    String main = IdleJob.mainContainer(job);
    return Jobs.pods(namespace.reading(), job).stream()
        .filter(pod -> Containers.runs(pod, main))
        .map(pod -> ContainerInstance.of(pod, main));
  }

  private Job job(String name) {
    Job job =
        Jobs.of(
            namespace.attempt().call(),
            namespace.name(),
            name,
            new JobSpecBuilder().withBackoffLimit(0).withTemplate(template()).build());
    job.getMetadata().getLabels().put(IdlePod.LABEL, "true");
    return job;
  }

  private PodTemplateSpec template() {
    namespace.refuseProtected();
    PodTemplateSpec template =
        switch (runner.source()) {
          case JobRunner.FromImage image -> fromImage(image);
          case JobRunner.FromTemplate copied -> fromWorkload(copied);
        };
    if (!runner.labels().isEmpty()) {
      namespace.refuseServed(template.getMetadata().getLabels());
    }
    return template;
  }

  private PodTemplateSpec fromImage(JobRunner.FromImage source) {
    PodTemplateSpec template = IdlePod.of(runner, source, grant.identity());
    namespace.refuseOwnAccount(ScriptNamespace.account(template.getSpec()));
    return template;
  }

  private PodTemplateSpec fromWorkload(JobRunner.FromTemplate source) {
    DeclaredWorkload workload = namespace.workload(source.workload());
    workload.requireContainers(source.keep());
    PodTemplateSpec template =
        IdlePod.of(
            runner, workload.template(), workload.container(grant.container()), source.keep());
    if (workload.selects(template.getMetadata().getLabels())) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("script-job.selected", workload.shown()));
    }
    return template;
  }
}
