package dev.tasuki.e2e.gitops;

import dev.tasuki.e2e.gitops.ControllerProcesses.Controller;
import dev.tasuki.sandbox.controlplane.RealCluster;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** A case: how a team deploys, what Tasuki knows of its repository, and what happens. */
record OutageCase(String name, Tool tool, Access access, Play play) {
  /** How Tasuki reaches the repository. */
  enum Access {
    DECLARED,
    UNDECLARED,
    /** Through {@link GiteaRelay}. Such a case may kill the worker, so it runs alone. */
    RELAYED
  }

  /** What deploys the shop. */
  enum Tool {
    APP,
    SET,
    CHILD,
    HELM,
    FLUX,
    HELMRELEASE,
    KEDA,
    ROLLOUT,
    ARGO_CD_LAYOUT,
    FLUX_LAYOUT;

    /** Whether a {@link Story} lays the repositories out. */
    boolean hasLayout() {
      return this == ARGO_CD_LAYOUT || this == FLUX_LAYOUT;
    }

    List<Controller> controllers() {
      return switch (this) {
        case APP, SET, CHILD, ARGO_CD_LAYOUT -> List.of(Controller.ARGO_CD);
        case HELM -> List.of();
        case FLUX -> List.of(Controller.FLUX_SOURCE, Controller.FLUX_KUSTOMIZE);
        case HELMRELEASE -> List.of(Controller.FLUX_SOURCE, Controller.FLUX_HELM);
        case FLUX_LAYOUT ->
            List.of(Controller.FLUX_SOURCE, Controller.FLUX_KUSTOMIZE, Controller.FLUX_HELM);
        case KEDA -> List.of(Controller.KEDA);
        case ROLLOUT -> List.of(Controller.ARGO_ROLLOUTS);
      };
    }

    Deployer deployer(TeamShop shop, TeamRepository repository, RealCluster ofControllers) {
      return switch (this) {
        case ARGO_CD_LAYOUT -> new LayoutDeployer(ofControllers, shop.name(), false);
        case FLUX_LAYOUT -> new LayoutDeployer(ofControllers, shop.name(), true);
        case APP -> new ArgoDeployer(shop, repository, ArgoDeployer.Maker.TEAM);
        case SET -> new ArgoDeployer(shop, repository, ArgoDeployer.Maker.APPLICATION_SET);
        case CHILD -> new ArgoDeployer(shop, repository, ArgoDeployer.Maker.PARENT_APPLICATION);
        case HELM -> new HelmDeployer(shop, repository);
        case FLUX -> new FluxDeployer(shop, repository, false);
        case HELMRELEASE -> new FluxDeployer(shop, repository, true);
        case KEDA ->
            new KubectlDeployer(shop, repository, api -> api.replaceFirst("  replicas: .*\n", ""));
        case ROLLOUT ->
            new KubectlDeployer(
                shop,
                repository,
                api ->
                    api.replace(
                        "apps/v1\nkind: Deployment\nmetadata:\n  name: api\nspec:\n",
                        "argoproj.io/v1alpha1\nkind: Rollout\nmetadata:\n  name: api\nspec:\n  strategy:\n    canary: {}\n"));
      };
    }
  }

  /** What the team and its responders do, and what must hold. */
  @FunctionalInterface
  interface Play {
    void play(Outage outage) throws IOException;
  }

  static OutageCase of(Tool tool, String what, Play play) {
    return new OutageCase(
        tool.name().toLowerCase(Locale.ROOT) + "-" + what, tool, Access.DECLARED, play);
  }

  OutageCase with(Access other) {
    return new OutageCase(name, tool, other, play);
  }

  @Override
  public String toString() {
    return name;
  }
}
