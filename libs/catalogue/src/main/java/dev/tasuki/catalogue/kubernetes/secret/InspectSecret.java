package dev.tasuki.catalogue.kubernetes.secret;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code kubernetes.secret}: the generated roles leave out {@code get} on Secrets, so it also
 * answers without that right.
 */
public final class InspectSecret {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("kubernetes.secret", Input.class, Output.class)
          .summary("Says who writes a Secret, and lets a runbook see that its value has changed.")
          .onCluster()
          .rbac("external-secrets.io", "externalsecrets", "list")
          .manual("kubectl describe secret ${input.name} --namespace=${input.namespace}")
          .build();

  private InspectSecret() {}

  public record Input(
      @Describe(value = "Its namespace.", example = "shop") @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(value = "The name of the Secret.", example = "orders-db")
          @Bounds(pattern = Patterns.NAME)
          String name) {}

  @TypeName("kubernetes.InspectSecret.Output")
  public record Output(
      @Describe(
              value =
                  "It changes with the values, and does not reveal them. Empty unless you have granted `get` on this Secret.",
              example = "c3f0a91b27de")
          @Bounds(max = "12")
          String fingerprint,
      @Describe(
              value =
                  "Another controller than External Secrets that writes it, if that can be read.",
              example = "SealedSecret/orders-db")
          @Bounds(max = "320")
          String controller,
      @Describe(
              value = "It is immutable, or its ExternalSecret never refreshes it.",
              example = "false")
          boolean fixed,
      @Describe(
              value = "The ExternalSecret that writes it; empty if there is none.",
              example = "orders-db")
          @Bounds(max = "253")
          String externalSecret,
      @Describe(
              value = "The version in which the cluster serves it.",
              example = "external-secrets.io/v1")
          @Bounds(max = "100")
          String apiVersion,
      @Describe(
              value = "Where that reads the values; empty if it only generates them.",
              example = "ClusterSecretStore/aws")
          @Bounds(max = "320")
          String store,
      @Describe(
              value = "The version of the ExternalSecret that was synced last.",
              example = "1-c3f0a91b")
          @Bounds(max = "200")
          String synced,
      @Describe(
              value = "Why the ExternalSecret is not Ready; empty if it is.",
              example = "SecretSyncedError")
          @Bounds(max = "200")
          String problem) {}
}
