package dev.tasuki.activities.script.kubernetes;

import com.google.common.collect.Maps;
import dev.tasuki.activities.kubernetes.container.Containers;
import dev.tasuki.activities.kubernetes.container.Jobs;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerVolume;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the pod of a script's Job. Its first container only waits, and the script is sent to it by
 * exec. Kubernetes therefore never sees the script, its values or its output, and cannot restart
 * it.
 */
final class IdlePod {
  /** Marks the Jobs of scripts, and their pods. */
  static final String LABEL = "tasuki.dev/script";

  static final String STATE_DIRECTORY = "/.tasuki";

  private static final String STATE_VOLUME = "tasuki-script";
  private static final String TEMPORARY = "/tmp";
  private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";

  /** These decide whether and how a pod joins a service mesh. */
  private static final Set<String> MESH_LABELS =
      Set.of(
          "sidecar.istio.io/inject",
          "istio.io/rev",
          "istio.io/dataplane-mode",
          "istio.io/use-waypoint",
          "kuma.io/sidecar-injection",
          "kuma.io/mesh");

  private static final long CPU_MILLIS = 100;
  private static final long MEMORY_MIB = 256;

  /** As process 1, the shell ignores signals that it does not trap. Waiting reaps orphans. */
  private static final List<String> WAIT =
      List.of("sh", "-c", "trap 'exit 1' TERM; while :; do sleep 3600 & wait; done");

  private IdlePod() {}

  static PodTemplateSpec of(JobRunner runner, JobRunner.FromImage source, RunnerIdentity identity) {
    Container main =
        new ContainerBuilder()
            .withName("script")
            .withImage(source.image())
            .withSecurityContext(Containers.restricted())
            .editSecurityContext()
            .withReadOnlyRootFilesystem(true)
            .endSecurityContext()
            .withResources(Containers.resources(CPU_MILLIS, MEMORY_MIB))
            .addNewEnv()
            .withName("HOME")
            .withValue(TEMPORARY)
            .endEnv()
            .build();
    PodSpec pod =
        Containers.podOfJob(identity.serviceAccount().isPresent()).withContainers(main).build();
    identity.serviceAccount().ifPresent(pod::setServiceAccountName);
    source.runAsUser().ifPresent(user -> runAs(pod, user));
    // Kubernetes leaves the files of a read-only claim as they are.
    source
        .fsGroup()
        .ifPresent(group -> {
          pod.getSecurityContext().setFsGroup(group);
          pod.getSecurityContext().setFsGroupChangePolicy("OnRootMismatch");
        });
    List<RunnerVolume> volumes = new ArrayList<>(source.volumesFor(identity));
    if (volumes.stream().noneMatch(volume -> volume.path().equals(TEMPORARY))) {
      volumes.add(new RunnerVolume(TEMPORARY, RunnerVolume.Type.EMPTY_DIR, "", false));
    }
    for (RunnerVolume volume : volumes) {
      mount(
          pod,
          volume("volume-" + pod.getVolumes().size(), volume),
          volume.path(),
          volume.readOnly());
    }
    return idling(runner, pod, Map.of());
  }

  /** Other containers may migrate a database or consume a queue, so only those to keep remain. */
  static PodTemplateSpec of(
      JobRunner runner, PodTemplateSpec template, String container, List<String> keep) {
    PodSpec pod = new PodSpecBuilder(template.getSpec()).build();
    pod.getInitContainers().removeIf(one -> !keep.contains(one.getName()));
    pod.getContainers()
        .removeIf(one -> !one.getName().equals(container) && !keep.contains(one.getName()));
    pod.getContainers().sort(Comparator.comparing(one -> !one.getName().equals(container)));
    List<Container> kept =
        Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream()).toList();
    for (Container one : kept) {
      one.setLivenessProbe(null);
      one.setResizePolicy(List.of());
      one.getPorts().forEach(port -> port.setHostPort(null));
    }
    matchVolumes(pod, kept);
    removeReplicaSettings(pod);
    Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
    annotations.remove(DeclaredWorkload.DEFAULT_CONTAINER);
    annotations.remove("prometheus.io/scrape");
    annotations.remove("kubectl.kubernetes.io/restartedAt");
    annotations.remove(Rollout.RESTARTED_BY);
    annotations
        .keySet()
        .removeIf(key ->
            key.startsWith(APP_ARMOR)
                && kept.stream().noneMatch(one -> key.equals(APP_ARMOR + one.getName())));
    PodTemplateSpec idle = idling(runner, pod, annotations);
    Maps.filterKeys(template.getMetadata().getLabels(), MESH_LABELS::contains)
        .forEach(idle.getMetadata().getLabels()::putIfAbsent);
    return idle;
  }

  static void runAs(PodSpec pod, long user) {
    pod.getSecurityContext().setRunAsUser(user);
    pod.getSecurityContext().setRunAsGroup(user);
  }

  /** Removes unused volumes, and mounts of the claims that a StatefulSet makes for each replica. */
  private static void matchVolumes(PodSpec pod, List<Container> containers) {
    List<String> declared = pod.getVolumes().stream().map(Volume::getName).toList();
    Set<String> used = new HashSet<>();
    for (Container one : containers) {
      one.getVolumeMounts().removeIf(mount -> !declared.contains(mount.getName()));
      one.getVolumeDevices().removeIf(device -> !declared.contains(device.getName()));
      one.getVolumeMounts().forEach(mount -> used.add(mount.getName()));
      one.getVolumeDevices().forEach(device -> used.add(device.getName()));
    }
    pod.getVolumes().removeIf(volume -> !used.contains(volume.getName()));
  }

  /** With these, the pod would take a replica's DNS name, or find no node beside the replicas. */
  private static void removeReplicaSettings(PodSpec pod) {
    pod.setHostname(null);
    pod.setSubdomain(null);
    pod.setReadinessGates(List.of());
    pod.setTopologySpreadConstraints(List.of());
    if (pod.getAffinity() != null) {
      pod.getAffinity().setPodAntiAffinity(null);
    }
  }

  private static PodTemplateSpec idling(
      JobRunner runner, PodSpec pod, Map<String, String> annotations) {
    pod.setRestartPolicy("Never");
    Container main = pod.getContainers().getFirst();
    main.setCommand(WAIT);
    main.setArgs(List.of());
    main.setPorts(List.of());
    main.setStartupProbe(null);
    main.setReadinessProbe(null);
    main.setLifecycle(null);
    main.setRestartPolicy(null);
    main.setRestartPolicyRules(List.of());
    ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder(main.getResources());
    runner
        .cpuMillis()
        .map(millis -> new Quantity(millis + "m"))
        .ifPresent(cpu -> resources.addToRequests("cpu", cpu).addToLimits("cpu", cpu));
    runner
        .memoryMib()
        .map(mib -> new Quantity(mib + "Mi"))
        .ifPresent(
            memory -> resources.addToRequests("memory", memory).addToLimits("memory", memory));
    main.setResources(resources.build());
    // The script's output may hold secrets, which must not reach the node's disk.
    mount(
        pod,
        new VolumeBuilder()
            .withName(STATE_VOLUME)
            .withNewEmptyDir()
            .withMedium("Memory")
            .endEmptyDir()
            .build(),
        STATE_DIRECTORY,
        false);
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .addToLabels(runner.labels())
        .addToLabels(Jobs.LABELS)
        .addToLabels(LABEL, "true")
        .addToAnnotations(annotations)
        .addToAnnotations("cluster-autoscaler.kubernetes.io/safe-to-evict", "false")
        .addToAnnotations("karpenter.sh/do-not-disrupt", "true")
        .endMetadata()
        .withSpec(pod)
        .build();
  }

  private static void mount(PodSpec pod, Volume volume, String path, boolean readOnly) {
    pod.getVolumes().add(volume);
    pod.getContainers()
        .getFirst()
        .getVolumeMounts()
        .add(
            new VolumeMountBuilder()
                .withName(volume.getName())
                .withMountPath(path)
                .withReadOnly(readOnly)
                .build());
  }

  private static Volume volume(String name, RunnerVolume declared) {
    VolumeBuilder volume = new VolumeBuilder().withName(name);
    return switch (declared.type()) {
      case CLAIM ->
          volume.withNewPersistentVolumeClaim(declared.source(), declared.readOnly()).build();
      case CONFIG_MAP ->
          volume.withNewConfigMap().withName(declared.source()).endConfigMap().build();
      case SECRET -> volume.withNewSecret().withSecretName(declared.source()).endSecret().build();
      case EMPTY_DIR -> volume.withNewEmptyDir().endEmptyDir().build();
    };
  }
}
