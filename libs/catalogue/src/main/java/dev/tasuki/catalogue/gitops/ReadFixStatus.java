package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/** {@code gitops.fix-status}: whether a fix in Git has reached the objects in the cluster. */
public final class ReadFixStatus {
  public static final ActionContract<Input, Output> CONTRACT =
      TraceFault.readingFaultyObjects(
              ActionContract.read("gitops.fix-status", Input.class, Output.class))
          .summary(
              "Reads whether objects in the cluster still have the values that a fix corrects.")
          .onCluster()
          .manual("kubectl get KIND NAME --output=yaml")
          .build();

  private ReadFixStatus() {}

  public record Input(@SameAs(MergeFix.Input.class) List<FaultyValue> faults) {
    public Input {
      faults = List.copyOf(faults);
    }
  }

  @TypeName("gitops.ReadFixStatus.Output")
  public record Output(
      @Describe(
              value = "No bad value is left. Secrets and generated ConfigMaps are not read.",
              example = "false")
          boolean arrived,
      @Describe(
              value = "The same in a sentence.",
              example = "{ en: Deployment/api still has the bad value in the cluster. }")
          @BothLanguages
          Text summary) {}
}
