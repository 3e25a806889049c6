package dev.tasuki.catalogue.knowledge;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code service.describe}: owner, tier, and what depends on what, from the service catalogue of
 * tasuki.yml. A service it does not know is an answer: {@code found} is false.
 */
public final class DescribeService {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("service.describe", Input.class, Output.class)
          .summary(
              "Reads a service's entry in the service catalogue, and who is affected when it fails.")
          .integration("service catalogue: read")
          .manual("Look up ${input.name} in the service catalogue")
          .build();

  private DescribeService() {}

  public record Input(
      @Describe(value = "Its name in the catalogue.", example = "checkout")
          @Bounds(min = "1", max = "253")
          String name,
      @Describe(
              value = "A system of tasuki.yml; left out, the one that serves the target.",
              example = "backstage")
          @Preset("")
          @Bounds(max = "63")
          String system) {}

  @TypeName("house.DescribeService.Output")
  public record Output(
      @Describe(value = "The catalogue knows it.", example = "true") boolean found,
      @Describe(value = "The group that owns it; empty for none.", example = "@payments")
          @Bounds(max = "63")
          String owner,
      @Describe(value = "How important it is, as the catalogue says.", example = "tier-1")
          @Bounds(max = "63")
          String tier,
      @Describe(value = "Services and databases it needs.", example = "[ orders-db ]")
          @Bounds(max = "100")
          List<String> dependsOn,
      @Describe(value = "Services that need it.", example = "[ shop ]") @Bounds(max = "100")
          List<String> usedBy,
      @Describe(
              value = "External parties that are affected when it fails.",
              example = "[ Example Bank ]")
          @Bounds(max = "50")
          List<String> partners,
      @Describe(value = "Who is affected when it fails, in words.", example = "all customers")
          @Bounds(max = "512")
          String users,
      @Describe(value = "Where more is said.", example = "https://catalogue.example.com/checkout")
          @Bounds(max = "2000")
          String url,
      @Describe(
              value = "Ids of the runbooks that the catalogue names for it.",
              example = "[ db-failover ]")
          @Bounds(max = "50")
          List<String> runbooks) {
    public Output {
      dependsOn = List.copyOf(dependsOn);
      usedBy = List.copyOf(usedBy);
      partners = List.copyOf(partners);
      runbooks = List.copyOf(runbooks);
    }
  }
}
