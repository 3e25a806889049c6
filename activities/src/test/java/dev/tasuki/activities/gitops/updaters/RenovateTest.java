package dev.tasuki.activities.gitops.updaters;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenovateTest {
  private static final String BOT =
      "renovate[bot] <29139614+renovate[bot]@users.noreply.github.com>";
  private static final String FILE = "renovate.json";

  private static Incident with(String file, String configuration) {
    return new Incident()
        .fixing("apps/shop/kustomization.yaml", 1, "newTag: 1.5.0\n")
        .file(file, configuration);
  }

  private static JsonNode lastRule(String text) {
    JsonNode rules = RenovateConfig.of(text).orElseThrow().data().path("packageRules");
    return rules.get(rules.size() - 1);
  }

  @Test
  void aLastRuleExcludesTheVersion() {
    String before =
        """
        {
          "extends": ["config:recommended"],
          "packageRules": [
            {
              "groupName": "all"
            }
          ]
        }
        """;
    String after =
        """
        {
          "extends": ["config:recommended"],
          "packageRules": [
            {
              "groupName": "all"
            },
            {
              "allowedVersions": "!/^1\\\\.5\\\\.0$/",
              "matchPackageNames": [
                "ghcr.io/acme/api"
              ]
            }
          ]
        }
        """;

    assertThat(with(FILE, before).edited(FILE)).isEqualTo(after);
    assertThat(with(FILE, Incident.onWindows(before)).edited(FILE))
        .isEqualTo(Incident.onWindows(after));
  }

  @Test
  void aSecondBadVersionJoinsTheRule() {
    String first = with(FILE, "{}").edited(FILE);

    assertThat(with(FILE, first).versions("1.4.1", "1.5.0", "1.5.1").edited(FILE))
        .isEqualTo(first.replace("0$/", "0$|^1\\\\.5\\\\.1$/"));
    with(FILE, first).by(BOT).isLeftAlone();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// Ours {\n{\n\t// see https://example.com\n\textends: ['config:recommended'], // usual\n}\n",
        "{\n  packageRules: [\n    {groupName: 'it\\'s all'} // no comma\n    // the end\n  ]\n}",
        "{ /* one\n two */ labels: ['a//b'], packageRules: [ /* first */ {groupName: 'x'}, ], }",
        "{\r\n  /* a */ labels: [], // b\r\n  packageRules: [\r\n    {automerge: true},\r\n  ],\r\n}",
        "{\n  packageRules: [],\n  commitBody: '{{depName}} # 更新 🎉'\n}\n"
      })
  void json5KeepsEveryCharacter(String before) {
    String after = with(".github/renovate.json5", before).edited(".github/renovate.json5");

    assertThat(after.chars().boxed().toList()).containsSubsequence(before.chars().boxed().toList());
    assertThat(lastRule(after).path("allowedVersions").asText()).isEqualTo("!/^1\\.5\\.0$/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{packageRules: [{matchPackageNames: ['ghcr.io/acme/**'], allowedVersions: '<2'}]}",
        "{packageRules: [{matchDatasources: ['docker'], allowedVersions: '/^1/'}]}",
        "{kustomize: {packageRules: [{allowedVersions: '<2'}]}}",
        "{extends: ['local>acme/renovate-config']}",
        "{packageRules: [{versionCompatibility: '^(?<version>[^-]+)(?<compatibility>-.*)?$'}]}"
      })
  void anotherLimitIsNeverWidened(String before) {
    JsonNode rule = lastRule(with(FILE, before).edited(FILE));

    assertThat(rule.has("allowedVersions")).isFalse();
    assertThat(rule.path("matchNewValue").asText()).isEqualTo("/^1\\.5\\.0$/");
    assertThat(rule.path("enabled").asText()).isEqualTo("false");
  }

  @Test
  void aLimitOfAnotherImageDoesNotMatter() {
    String before = "{packageRules: [{matchPackageNames: ['postgres'], allowedVersions: '<17'}]}";

    assertThat(lastRule(with(FILE, before).edited(FILE)).has("matchNewValue")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{enabled: false}",
        "{enabledManagers: ['github-actions']}",
        "{kustomize: {enabled: false}}",
        "{ignorePaths: ['apps/**']}",
        "{includePaths: ['platform/**']}",
        "{packageRules: [{matchManagers: ['kustomize'], enabled: false}]}",
        "{ignoreDeps: ['ghcr.io/acme/api']}",
        "{packageRules: [{matchPackageNames: ['/acme/'], enabled: false}]}",
        "{packageRules: [{matchDepNames: ['ghcr.io/acme/api'], allowedVersions: '<1.5.0'}]}"
      })
  void anImageThatItDoesNotUpdateIsLeftAlone(String configuration) {
    with(FILE, configuration).isLeftAlone();
  }

  @Test
  void aPersonsCommitCountsOnlyIfItWouldProposeThatVersion() {
    Incident manifest = new Incident().fixing("apps/api.yaml", 1, "image: api\n");

    with(FILE, "{}").versions("1.4.1", "1.3.0").isLeftAlone();
    with(FILE, "{}").versions("3f2a1bc", "9c1d2ef").isLeftAlone();
    with(FILE, "{}").versions("1.4.1", "1.5.0-rc.1").isLeftAlone();
    manifest.file(FILE, "{}").isLeftAlone();
    assertThat(manifest.file(FILE, "{kubernetes: {managerFilePatterns: ['/^apps/']}}").edited(FILE))
        .contains("allowedVersions");
  }

  @Test
  void aChartIsMatchedWithOrWithoutItsRegistry() {
    String after = with(FILE, "{}").of("redis").by(BOT).versions("1.0.0", "1.1.0+2").edited(FILE);

    assertThat(after).contains("\"**/redis\"", "!/^1\\\\.1\\\\.0\\\\+2$/");
  }

  @Test
  void aWarningHasTheRuleToAdd() {
    String rule = "\"matchPackageNames\":[\"ghcr.io/acme/api\"]";

    assertThat(with(FILE, "{automerge: true}").declaring("apps/").warning())
        .contains("outside the paths", "without a review", rule);
    assertThat(with(FILE, "{ broken").by(BOT).warning()).contains("cannot safely edit", rule);
    assertThat(with("package.json", "{\"renovate\": {}}").warning()).contains("package.json", rule);
    assertThat(new Incident().by("chore(deps): update all non-major images (#1)").warning())
        .contains("Renovate", rule);
  }

  @Test
  void dependabotsCommitGivesAWarning() {
    assertThat(new Incident().by("dependabot[bot] <support@github.com>").warning())
        .contains("Dependabot", "dependency-name acme/api");
  }
}
