package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.configuration.installation.RenderTool;

/** What renders. */
public enum RenderProgram {
  HELM,
  KUSTOMIZE;

  RenderTool tool() {
    return switch (this) {
      case HELM -> RenderTool.HELM;
      case KUSTOMIZE -> RenderTool.KUSTOMIZE;
    };
  }
}
