package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import java.util.List;

/** A real control plane, and whatever acts as its nodes: kwok, or real kubelets. */
public interface RunningCluster extends AutoCloseable {
  ApiAccess admin();

  /** The processes that it cannot work without. */
  List<ChildProcess> processes();

  /** What a user needs to reach it with kubectl. */
  KubernetesCluster.ForPeople forPeople(String context);

  /** Has a node like this object join. */
  void addNode(JsonNode node);

  void nodeReady(String name, boolean ready);

  /** The node's machine is gone; its Node object stays. */
  void powerOff(String name);

  /** An image that runs here, for a workload that names none. */
  String imageOf(String workload);

  /** From now on every simulated container has written these lines. */
  void log(List<String> lines);

  @Override
  void close();
}
