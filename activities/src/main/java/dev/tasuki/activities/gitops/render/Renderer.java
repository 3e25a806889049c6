package dev.tasuki.activities.gitops.render;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.gitops.render.applicationset.ApplicationSetRendering;
import dev.tasuki.activities.gitops.render.argocd.ApplicationRendering;
import dev.tasuki.activities.gitops.render.files.RenderCache;
import dev.tasuki.activities.gitops.render.files.RenderRunner;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.gitops.render.flux.KustomizationRendering;
import dev.tasuki.activities.gitops.render.flux.ReleaseRendering;
import dev.tasuki.activities.gitops.render.program.ChartArchives;
import dev.tasuki.activities.gitops.render.program.RenderPrograms;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Works out how a controller renders its objects. It is thread-safe, and a worker has one. */
public final class Renderer {
  private final RenderPrograms programs;
  private final RenderCache cache = new RenderCache();

  public Renderer(RenderPrograms programs) {
    this.programs = programs;
  }

  /**
   * What the rendering of an object is made from.
   *
   * @param deployer an Application, ApplicationSet, Kustomization or HelmRelease, live or rendered
   *     by its parent
   * @throws NotRendered if it is of a form that is not supported, or names a file that is missing
   */
  public Recipe recipe(
      JsonNode deployer, Repositories repositories, ClusterFacts cluster, ChartArchives charts)
      throws NotRendered {
    UsedSources sources = new UsedSources(repositories);
    String kind = deployer.path("kind").asText();
    Rendering rendering =
        switch (kind) {
          case "Application" -> ApplicationRendering.of(deployer, sources, cluster);
          case "ApplicationSet" -> ApplicationSetRendering.of(deployer, sources, cluster);
          case "Kustomization" -> KustomizationRendering.of(deployer, sources, cluster);
          case "HelmRelease" -> ReleaseRendering.of(deployer, sources, cluster);
          default -> throw WhyNot.of(Text.of("render.unknown-kind", kind));
        };
    List<SourcePath> inputs = sources.inputs();
    return new Recipe() {
      @Override
      public List<SourcePath> inputs() {
        return inputs;
      }

      @Override
      public List<JsonNode> render() throws NotRendered {
        return rendering.objects(new RenderRunner(programs, charts, cache));
      }

      @Override
      public List<JsonNode> renderAgain() throws NotRendered {
        return rendering.objects(new RenderRunner(programs, charts, new RenderCache()));
      }
    };
  }
}
