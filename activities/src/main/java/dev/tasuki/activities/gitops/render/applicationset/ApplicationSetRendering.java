package dev.tasuki.activities.gitops.render.applicationset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.render.ClusterFacts;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.applicationset.SetTemplates.Filling;
import dev.tasuki.activities.gitops.render.files.KubernetesYaml;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Rendering;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Fills in the template of an ApplicationSet with each set of parameters of its generators. */
public final class ApplicationSetRendering {
  private ApplicationSetRendering() {}

  public static Rendering of(JsonNode set, UsedSources sources, ClusterFacts cluster)
      throws NotRendered {
    JsonNode spec = set.path("spec");
    String namespace = ObjectTrees.text(set.at("/metadata/namespace"));
    boolean bySegment =
        cluster
            .get("ConfigMap", namespace, "argocd-cmd-params-cm")
            .at("/data/applicationsetcontroller.enable.new.git.file.globbing")
            .asBoolean();
    GitGenerator git = new GitGenerator(sources, bySegment);
    Generators.prepare(spec.path("generators"), git, set.at("/metadata/name").asText());
    return runner -> {
      SetTemplates templates = new SetTemplates(spec.path("goTemplate").asBoolean(), runner);
      Generators generators = new Generators(git, templates);
      List<Filling> fillings = new ArrayList<>();
      for (JsonNode generator : spec.path("generators")) {
        ObjectNode template = ObjectTrees.newObject();
        JsonNode own = generator.path(Generators.typeOf(generator)).path("template");
        template.set("application", ObjectTrees.merged(spec.path("template"), stated(own)));
        template.put("patch", ObjectTrees.text(spec.path("templatePatch")));
        generators.parameters(generator).forEach(one -> fillings.add(new Filling(template, one)));
      }
      List<JsonNode> applications = new ArrayList<>();
      for (JsonNode filled : templates.fill(fillings)) {
        applications.add(application(filled, namespace));
      }
      return List.copyOf(applications);
    };
  }

  private static JsonNode application(JsonNode filled, String namespace) throws NotRendered {
    JsonNode patch = KubernetesYaml.document(filled.path("patch").asText(), "templatePatch");
    ObjectNode application = ObjectTrees.merged(filled.path("application"), patch);
    application.put("apiVersion", "argoproj.io/v1alpha1").put("kind", "Application");
    ObjectTrees.mappingIn(application, "metadata").put("namespace", namespace);
    ObjectTrees.mappingIn(application, "spec")
        .put("project", filled.at("/application/spec/project").asText())
        .removeNulls();
    return application;
  }

  /** The empty fields of a generator's own template override nothing. */
  private static JsonNode stated(JsonNode template) {
    ObjectNode stated = ObjectTrees.newObject();
    for (Map.Entry<String, JsonNode> field : template.properties()) {
      JsonNode value = field.getValue().isObject() ? stated(field.getValue()) : field.getValue();
      if (!value.isEmpty() || !ObjectTrees.text(value).isEmpty()) {
        stated.set(field.getKey(), value);
      }
    }
    return stated;
  }
}
