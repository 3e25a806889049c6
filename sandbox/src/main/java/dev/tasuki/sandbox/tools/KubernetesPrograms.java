package dev.tasuki.sandbox.tools;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * Where the programs of a Kubernetes control plane are.
 *
 * @param kwok simulates the kubelets
 * @param kubectl to compare with
 */
public record KubernetesPrograms(
    Path etcd, Path apiServer, Path controllerManager, Path scheduler, Path kwok, Path kubectl) {
  /** Of programs by their names. */
  static KubernetesPrograms of(Map<String, Path> programs) {
    return new KubernetesPrograms(
        path(programs, "etcd"),
        path(programs, "kube-apiserver"),
        path(programs, "kube-controller-manager"),
        path(programs, "kube-scheduler"),
        path(programs, "kwok"),
        path(programs, "kubectl"));
  }

  private static Path path(Map<String, Path> programs, String name) {
    return Objects.requireNonNull(programs.get(name), name);
  }
}
