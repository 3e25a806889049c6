package dev.tasuki.catalogue.kubernetes.usage;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code kubernetes.variable}: it reads no Secret, and answers with no value. */
public final class FindVariable {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.variable", Input.class, Output.class)
          .summary("Finds where the workloads of a namespace get a variable with a certain value.")
          .onCluster()
          .rbac("apps", "deployments", "list")
          .rbac("apps", "statefulsets", "list")
          .rbac("apps", "daemonsets", "list")
          .rbac("batch", "cronjobs", "list")
          .rbac("", "configmaps", "get")
          .manual("kubectl set env deployments --all --list --namespace=${input.namespace}")
          .build();

  private FindVariable() {}

  public record Input(
      @Describe(value = "Its namespace.", example = "shop") @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "The name of the variable.", example = "ORDERS_TABLE")
          @Bounds(pattern = "[-._a-zA-Z0-9]{1,253}")
          String name,
      @Describe(value = "The value that it has now.", example = "orders")
          @Bounds(min = "1", max = "512")
          String value) {}

  @TypeName("kubernetes.FindVariable.Output")
  public record Output(
      @Describe(
              value = "The fields of workloads and ConfigMaps that hold it.",
              example = "[ { object: ConfigMap/api, field: /data/ORDERS_TABLE } ]")
          @Bounds(max = "200")
          List<Place> places,
      @Describe(
              value =
                  "The Deployments, StatefulSets and DaemonSets that get it from those fields, unless they are scaled to zero.",
              example = "[ Deployment/api ]")
          @Bounds(max = "200")
          List<String> workloads,
      @Describe(
              value =
                  "The CronJobs that set it themselves, and the workloads that take it from a key of a Secret.",
              example = "[ CronJob/report ]")
          @Bounds(max = "200")
          List<String> others) {
    public Output {
      places = List.copyOf(places);
      workloads = List.copyOf(workloads);
      others = List.copyOf(others);
    }
  }

  /** One field that holds the value. */
  @TypeName("kubernetes.FindVariable.Place")
  public record Place(
      @Describe(value = "Its kind and name.", example = "ConfigMap/api") @Bounds(max = "320")
          String object,
      @Describe(value = "A JSON Pointer.", example = "/data/ORDERS_TABLE") @Bounds(max = "512")
          String field) {}
}
