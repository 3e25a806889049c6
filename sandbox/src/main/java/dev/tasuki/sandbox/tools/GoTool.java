package dev.tasuki.sandbox.tools;

import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * Programs that Go builds from modules that the checkout pins.
 *
 * @param folder the name of its folders, below {@code tools/programs} and in the cache
 * @param title for users, within a sentence
 * @param parts in the order of the time that they take
 */
public record GoTool(String folder, Text title, List<String> parts, List<GoProgram> programs) {
  static final GoTool KUBERNETES =
      new GoTool(
          "kubernetes",
          Text.of("tools.control-plane"),
          List.of("etcd", "kwok", "control-plane"),
          List.of(
              new GoProgram("etcd", "etcd", "go.etcd.io/etcd/server/v3"),
              new GoProgram("kube-apiserver", "control-plane", "k8s.io/kubernetes"),
              new GoProgram("kube-controller-manager", "control-plane", "k8s.io/kubernetes"),
              new GoProgram("kube-scheduler", "control-plane", "k8s.io/kubernetes"),
              new GoProgram("kwok", "kwok", "sigs.k8s.io/kwok"),
              new GoProgram(
                  "kubectl",
                  "control-plane",
                  "k8s.io/kubernetes",
                  List.of("version", "--client"))));

  public GoTool {
    parts = List.copyOf(parts);
    programs = List.copyOf(programs);
  }
}
