package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Whether the worker has Helm and Kustomize. */
public record RenderProgramsCheckup(Map<String, String> environment, Locale language)
    implements Checkup {
  /** Only what is in a declared repository is rendered. */
  public static boolean isNeeded(NamedSystems systems) {
    return systems.byName().values().stream()
        .anyMatch(system -> !DeclaredRepository.of(system).isEmpty());
  }

  @Override
  public String part() {
    return "rendering";
  }

  /** Plain manifests need neither program, so a missing one is no fault of the installation. */
  @Override
  public List<Diagnosis> look() {
    List<String> missing =
        RenderTool.ALL.stream()
            .filter(tool -> tool.find(environment).isEmpty())
            .map(RenderTool::name)
            .toList();
    if (missing.isEmpty()) {
      return List.of(Diagnosis.good(part(), Text.of("render-program.found").in(language)));
    }
    return List.of(
        Diagnosis.unknown(
            part(),
            Text.of("render-program.lacking", String.join(", ", missing)).in(language),
            Text.of("render-program.lacking.fix").in(language)));
  }
}
