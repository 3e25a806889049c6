package dev.tasuki.testrunner;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.testing.StepPath;
import dev.tasuki.runbook.testing.StepPaths;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps the step paths of a run and its children to paths relative to the root run. */
final class RunPaths {
  private final String root;

  /**
   * Maps the suffix of a child's workflow id to the path pattern of the step that started the
   * child.
   */
  private final Map<Pattern, String> children = new LinkedHashMap<>();

  RunPaths(String root, StepPaths paths) {
    this.root = root;
    for (StepPath path : paths.all()) {
      if (path.step().orElse(null) instanceof Step.Run) {
        // The interpreter names children ROOT:PATH, with points for slashes, for each level.
        String id = Pattern.quote(path.pattern().replace('/', '.')).replace("*", "\\E(\\d+)\\Q");
        children.put(Pattern.compile(id + "(?:\\.\\d+)?"), path.pattern());
      }
    }
  }

  /** The path of a step of this run within the whole. */
  String of(String workflowId, String path) {
    return prefix(workflowId) + path;
  }

  private String prefix(String workflowId) {
    if (workflowId.equals(root) || !workflowId.startsWith(root + ":")) {
      return "";
    }
    String behind = workflowId.substring(root.length() + 1).replace(':', '.');
    String found = "";
    for (Map.Entry<Pattern, String> child : children.entrySet()) {
      Matcher matcher = child.getKey().matcher(behind);
      if (matcher.matches()) {
        found = child.getValue();
        for (int i = 1; i <= matcher.groupCount(); i++) {
          found = found.replaceFirst("\\*", matcher.group(i));
        }
      }
    }
    return found.isEmpty() ? "" : found + "/";
  }
}
