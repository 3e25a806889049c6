package dev.tasuki.catalogue.argocd;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import java.time.Duration;
import java.util.List;

/**
 * {@code argocd.sync}: starts an Argo CD sync and waits for it to finish.
 *
 * <p>Fails with {@code TARGET_CONFLICT} if another operation is running; one started by a lost
 * attempt of this step is awaited instead of repeated. Fails with {@code TARGET_INVALID} if the
 * sync ends as {@code Failed} or {@code Error}, or if auto-sync would immediately replace the
 * requested revision. Fails with {@code OUTCOME_UNKNOWN} if it takes longer than {@code within}.
 */
public final class SyncApplication {
  /** Approval fact: UID of the Application. */
  public static final String UID = "uid";

  /** Approval fact: where it comes from, and the revision that it follows. */
  public static final String SOURCE = "source";

  /**
   * Approval fact: with {@code prune}, the objects that Git has no more and that would be deleted,
   * sorted. One more voids an approval; one less does not.
   */
  public static final String PRUNED = "pruned";

  /** Approval fact: the management cluster that holds it; absent if the run's target does. */
  public static final String CLUSTER = "cluster";

  public static final ActionContract<Input, OperationEnd> CONTRACT =
      ActionContract.change("argocd.sync", Input.class, OperationEnd.class)
          .summary("Has Argo CD bring an Application to a revision and waits until it has.")
          .onCluster()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(Applications.OF_AN_OPERATION)
          .permissions(Applications.PERMISSIONS)
          .approvalRestsOn(UID, SOURCE, PRUNED, CLUSTER)
          .manual(
              "argocd app sync ${input.namespace}/${input.application} --revision=${input.revision}"
                  + " --prune=${input.prune} --force=${input.force} --dry-run=${input.dryRun}")
          .build();

  private SyncApplication() {}

  public record Input(
      @Describe(value = "Name of the Application.", example = "shop-api")
          @Targets
          @Bounds(pattern = Patterns.NAME)
          String application,
      @Describe(value = "Namespace of the Application.", example = "argocd")
          @Targets
          @Preset("argocd")
          @Bounds(pattern = Patterns.DNS_LABEL)
          String namespace,
      @Describe(
              value = "The revision of its one source; empty for the one that it follows.",
              example = "4f2d1c0")
          @Preset("")
          @Bounds(pattern = Applications.REVISION)
          String revision,
      @Describe(
              value =
                  "Of an Application with several sources: one revision for each, in their order;"
                      + " empty for those that it follows.",
              example = "[ 4f2d1c0, 1.4.2 ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> revisions,
      @Describe(value = "Also delete what Git has no more.", example = "false") @Preset("false")
          boolean prune,
      @Describe(
              value = "Replace objects that cannot be changed in place, by deleting them.",
              example = "false")
          @Preset("false")
          boolean force,
      @Describe(
              value = "Have Argo CD only try it: nothing but the Application's status is changed.",
              example = "false")
          @Preset("false")
          boolean dryRun,
      @Describe(
              value = "Only these objects, as `group:Kind:name` with an empty group for core.",
              example = "[ \"apps:Deployment:api\" ]")
          @Preset("[]")
          @Bounds(max = "100")
          List<String> resources,
      @Describe(
              value = "Options of the sync; those of the Application where left out.",
              example = "[ \"Validate=false\" ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> options,
      @Describe(value = "How long the operation may take.", example = "10m")
          @Preset("10m")
          @Bounds(min = "5s", max = "1h")
          Duration within)
      implements NamedApplication {
    public Input {
      revisions = List.copyOf(revisions);
      resources = List.copyOf(resources);
      options = List.copyOf(options);
    }
  }
}
