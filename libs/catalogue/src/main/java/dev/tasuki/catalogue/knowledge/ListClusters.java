package dev.tasuki.catalogue.knowledge;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code clusters.list}: for a runbook that reads from every cluster, with {@code foreach} and
 * {@code target}.
 */
public final class ListClusters {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("clusters.list", Input.class, Output.class)
          .summary("Lists the clusters of tasuki.yml.")
          .integration("Tasuki: its configuration")
          .manual("tasuki check --config tasuki.yml")
          .build();

  private ListClusters() {}

  public record Input() {}

  @TypeName("clusters.ListClusters.Output")
  public record Output(
      @Describe(value = "Their names, sorted.", example = "[ prod-a, prod-b ]")
          @Bounds(max = "1000")
          List<String> names) {
    public Output {
      names = List.copyOf(names);
    }
  }
}
