package dev.tasuki.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The steps of a story that its team takes in Git. */
final class StoryRepositories {
  static final String VALUES = "values";

  private static final String DEPLOY = "deploy";

  private final Story story;
  private final Map<String, TeamRepository> repositories = new TreeMap<>();
  private final Map<String, String> placeholders = new TreeMap<>();

  StoryRepositories(Outage outage, Story story, String server) throws IOException {
    this.story = story;
    repositories.put(DEPLOY, outage.repository());
    if (!story.layout().files(VALUES).isEmpty()) {
      repositories.put(VALUES, outage.repository().beside(VALUES));
    }
    repositories.forEach((name, repository) -> placeholders.put(name, repository.url()));
    placeholders.putAll(
        Map.of(
            "name", outage.shop().name(),
            "tool", story.tool(),
            "branch", story.branch(),
            "server", server));
  }

  String filled(String text) {
    String filled = text;
    for (Map.Entry<String, String> one : placeholders.entrySet()) {
      filled = filled.replace("<" + one.getKey() + ">", one.getValue());
    }
    return filled;
  }

  /** The one that the step names with {@code in}. */
  TeamRepository of(JsonNode step) {
    return Objects.requireNonNull(repositories.get(step.path("in").asText(DEPLOY)));
  }

  /** The first commit of each. The step's edits for the second repository stand under its name. */
  void open(JsonNode step) throws IOException {
    for (Map.Entry<String, TeamRepository> one : repositories.entrySet()) {
      TeamRepository repository = one.getValue();
      for (Map.Entry<String, String> file : story.layout().files(one.getKey()).entrySet()) {
        repository.put(filled(file.getKey().replace("NAME", "<name>")), filled(file.getValue()));
      }
      push(repository, one.getKey().equals(DEPLOY) ? step : step.path(VALUES), "Open the shop");
      repository.turnTo(story.branch());
    }
  }

  /** Gives its hash. */
  String commit(JsonNode step) throws IOException {
    of(step).turnTo(step.path("branch").asText(story.branch()));
    return push(of(step), step, step.path("commit").asText());
  }

  /** Merges a pull request with a merge commit, and gives its hash. */
  String merge(JsonNode step) {
    TeamRepository repository = of(step);
    repository.merge(
        repository.propose(
            step.path("from").asText(), story.branch(), step.path("merge").asText()));
    repository.checkOut(story.branch());
    return repository.head();
  }

  /**
   * Since the team's last commit, only these lines have changed in any repository. A star stands
   * for any text.
   */
  void assertOnlyFixed(JsonNode step) {
    for (TeamRepository repository : repositories.values()) {
      JsonNode wanted = repository.equals(of(step)) ? step.path("fixed") : step.path("nothing");
      Map<String, List<String>> changed = repository.changedByOthers(story.branch());
      assertThat(changed.keySet())
          .as("the changed files, in %s", changed)
          .containsExactlyInAnyOrderElementsOf(
              wanted.propertyStream().map(Map.Entry::getKey).toList());
      changed.forEach((file, lines) ->
          assertThat(String.join("\n", lines))
              .matches(
                  Pattern.quote(String.join("\n", Story.texts(wanted.path(file))))
                      .replace("*", "\\E.*\\Q")));
    }
  }

  private static String push(TeamRepository repository, JsonNode step, String subject)
      throws IOException {
    for (Map.Entry<String, JsonNode> file : step.path("write").properties()) {
      repository.put(file.getKey(), file.getValue().asText() + "\n");
    }
    for (Map.Entry<String, JsonNode> file : step.path("replace").properties()) {
      for (List<String> pair : Lists.partition(Story.texts(file.getValue()), 2)) {
        repository.replace(file.getKey(), pair.getFirst(), pair.getLast());
      }
    }
    String author = step.path("by").asText(step.has("faulty") ? Outage.AUTHOR : "dana");
    String commit = repository.push(author, subject);
    if (step.has("tag")) {
      repository.tag(step.path("tag").asText());
    }
    return commit;
  }
}
