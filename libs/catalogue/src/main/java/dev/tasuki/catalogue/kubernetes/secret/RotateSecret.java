package dev.tasuki.catalogue.kubernetes.secret;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code kubernetes.rotate-secret}: it needs {@code may-change: [secrets]}, and {@code get} and
 * {@code patch} on this Secret, which the generated roles leave out.
 */
public final class RotateSecret {
  /** Approval fact: the resource version from before the rotation. */
  public static final String VERSION = "resourceVersion";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("kubernetes.rotate-secret", Input.class, Output.class)
          .summary("Gives one key of a Secret a new random value, which nobody sees.")
          .onCluster()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .needsNoUndo("The old value is kept nowhere.")
          .dryRun(Fidelity.FULL)
          .integration("Kubernetes: get and patch on this Secret, which you grant yourself")
          .approvalRestsOn(VERSION)
          .manual("kubectl edit secret ${input.name} --namespace=${input.namespace}")
          .build();

  private RotateSecret() {}

  public record Input(
      @Describe(value = "Its namespace.", example = "shop")
          @Bounds(pattern = Patterns.DNS_LABEL)
          @Targets
          String namespace,
      @Describe(value = "The name of the Secret.", example = "orders-db")
          @Bounds(pattern = Patterns.NAME)
          @Targets
          String name,
      @Describe(value = "The key, which has to exist.", example = "SESSION_KEY")
          @Targets
          @Bounds(pattern = "[-._a-zA-Z0-9]{1,253}")
          String key,
      @Describe(value = "How many letters and digits the value has.", example = "40")
          @Preset("40")
          @Bounds(min = "16", max = "512")
          long length) {}

  @TypeName("kubernetes.RotateSecret.Output")
  public record Output(
      @Describe(value = "False if a lost attempt of this step had done it.", example = "true")
          boolean changed) {}
}
