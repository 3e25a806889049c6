package dev.tasuki.catalogue.gitops;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.ContractBuilder;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.git.CommitFix;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.Splice;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * {@code git.trace}: the commit behind a faulty field, and the way in which a fix would stay. Its
 * inputs are those of a fix that {@code kubernetes.diagnose} proposes.
 */
public final class TraceFault {
  public static final ActionContract<Input, Output> CONTRACT =
      readingFaultyObjects(
              FindControllers.rendering(
                  ActionContract.read("git.trace", Input.class, Output.class)))
          .summary(
              "Names the commit that changed a faulty field, and works out how to fix it in Git.")
          .timing(GitContracts.READING)
          .rbac("apps", "controllerrevisions", "list")
          .rbac("apps", "replicasets", "list")
          .manual("git log --patch --first-parent")
          .build();

  private TraceFault() {}

  static <I extends Record, O> ContractBuilder<I, O> readingFaultyObjects(
      ContractBuilder<I, O> action) {
    return action
        .rbac("", "configmaps", "get")
        .rbac("", "resourcequotas", "get")
        .rbac("", "services", "get")
        .rbac("apps", "daemonsets", "get")
        .rbac("apps", "deployments", "get")
        .rbac("apps", "statefulsets", "get")
        .rbac("networking.k8s.io", "ingresses", "get")
        .rbac("networking.k8s.io", "networkpolicies", "get");
  }

  public record Input(
      @SameAs(FindControllers.Input.class) String namespace,
      @Describe(value = "Kind and name of the object at fault.", example = "Deployment/api")
          @Bounds(pattern = "[A-Z][A-Za-z0-9]{0,62}/" + Patterns.NAME)
          String object,
      @Describe(value = "The kind of fix.", example = "roll-back")
          @Bounds(pattern = "roll-back|set-field|raise-memory|raise-cpu|raise-quota")
          String action,
      @Describe(
              value = "For `set-field` and `raise-quota`, a JSON Pointer.",
              example = "/spec/replicas")
          @Preset("")
          @Bounds(pattern = "(/.{0,511})?")
          String field,
      @Describe(value = "For `raise-memory` and `raise-cpu`, the container.", example = "api")
          @Preset("")
          @Bounds(max = "63")
          String container,
      @Describe(
              value = "For `roll-back`, the last revision that worked; 0 for the release before.",
              example = "40")
          @Preset("0")
          @Bounds(min = "0", max = "1000000")
          long toRevision,
      @Describe(
              value =
                  "The value to set if no commit is to blame: JSON for `set-field`, otherwise a quantity.",
              example = "2")
          @Preset("")
          @Bounds(max = "8192")
          String value,
      @SameAs(FindControllers.Input.class) String argoNamespace,
      @Describe(
              value =
                  "For `roll-back`, the kind of the cause. If the release changed fields that explain it, only those are restored.",
              example = "readiness-probe")
          @Preset("")
          @Bounds(max = "40")
          String cause) {}

  @TypeName("git.TraceFault.Output")
  public record Output(
      @Describe(
              value =
                  "`git` if `fix` says what to commit; `corrected` if Git no longer has the fault; `pause` if an Application deploys it and a pause would hold; `direct` if a change in the cluster is not reverted at once; otherwise `manual`.",
              example = "git")
          @Bounds(max = "16")
          String way,
      @Describe(
              value = "The commit and what it changed; empty if none is to blame.",
              example = "{ en: Commit 286a068 changed spec.replicas from 2 to 0. }")
          @BothLanguages
          Text origin,
      @Describe(
              value =
                  "Why Tasuki cannot fix it in Git, and the place to edit; for the way `git`, what else the responder should know.",
              example = "{ en: The value stands in 2 places. }")
          @BothLanguages
          Text note,
      @Describe(
              value = "What deploys the file that the fix edits, which may be a parent.",
              example = "{ kind: Application, name: shop }")
          Deployer deployer,
      @Describe(
              value = "What deploys the object itself.",
              example = "{ kind: Application, name: shop }")
          Deployer nearest,
      @Describe(
              value = "The inputs of `git.commit`.",
              example = "{ repository: deploy, base: main }")
          GitFix fix,
      @Describe(
              value = "The shipped runbook that makes the fix in that way.",
              example = "{ runbook: gitops-fix }")
          Offer offer) {
    public Output with(Offer chosen) {
      return new Output(way, origin, note, deployer, nearest, fix, chosen);
    }
  }

  /** An Application, Kustomization or HelmRelease; all is empty or -1 where there is none. */
  @TypeName("git.TraceFault.Deployer")
  public record Deployer(
      @Describe(value = "Its kind.", example = "Application") @Bounds(max = "63") String kind,
      @Describe(value = "Its namespace.", example = "argocd") @Bounds(max = "63") String namespace,
      @Describe(value = "Its name.", example = "shop") @Bounds(max = "320") String name,
      @Describe(value = "It deploys a new commit without being asked to.", example = "true")
          boolean syncsByItself,
      @Describe(
              value =
                  "An Application deploys the object, and nothing would switch its auto-sync on again after a pause.",
              example = "false")
          boolean pauseHolds,
      @Describe(
              value =
                  "The entry of an Application's history before the sync that brought the fault; -1 if it is not known.",
              example = "11")
          long goodSync,
      @Describe(
              value = "The commits of the syncs after the faulty one, which a rollback undoes too.",
              example = "[ 7d1f3e2 ]")
          @Bounds(max = "10")
          List<String> laterSyncs) {
    public Deployer {
      laterSyncs = List.copyOf(laterSyncs);
    }
  }

  /**
   * The edit is in {@code splices}. The fields before it name the faulty commit and the edited
   * value, and also make a fix by themselves: the whole revert, or else the new value.
   */
  @TypeName("git.TraceFault.Fix")
  public record GitFix(
      @Describe(
              value = "The repository, as tasuki.yml names it; empty if there is no fix.",
              example = "deploy")
          @Bounds(max = "63")
          String repository,
      @Describe(value = "The branch that is deployed.", example = "main") @Bounds(max = "200")
          String base,
      @Describe(
              value = "The faulty commit; empty if a new value is set.",
              example = "286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Preset("")
          @Bounds(max = "40")
          String revert,
      @SameAs(CommitFix.Input.class) String file,
      @SameAs(CommitFix.Input.class) String field,
      @SameAs(CommitFix.Input.class) String from,
      @SameAs(CommitFix.Input.class) String to,
      @SameAs(CommitFix.Input.class) String subject,
      @SameAs(CommitFix.Input.class) String at,
      @SameAs(CommitFix.Input.class) List<Splice> splices,
      @SameAs(CommitFix.Input.class) List<Exclusion> exclusions,
      @Describe(
              value = "The rendered fields that have a bad value, also if there is no fix.",
              example = "[]")
          @Preset("[]")
          @Bounds(max = "20")
          List<FaultyValue> faults) {
    public static final GitFix NONE = without(List.of());

    public GitFix {
      splices = List.copyOf(splices);
      exclusions = List.copyOf(exclusions);
      faults = List.copyOf(faults);
    }

    /** No fix, for a fault that a rendering shows. */
    public static GitFix without(List<FaultyValue> faults) {
      return new GitFix("", "", "", "", "", "", "", "", "", List.of(), List.of(), faults);
    }
  }
}
