package dev.tasuki.activities.gitops.updaters;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FluxAutomationTest {
  private static final String FILE = "clusters/prod/images.yaml";
  private static final String SEMVER = "    semver:\n      range: '>=1.0.0' # any release\n";
  private static final String BUILDS =
      """
          numerical: {order: asc}
        filterTags:
          pattern: '^main-[a-f0-9]+-(?P<ts>[0-9]+)$'
          extract: $ts
      """;
  private static final String REPOSITORY =
      """
      ---
      apiVersion: image.toolkit.fluxcd.io/v1
      kind: ImageRepository
      metadata: {name: api, namespace: flux-system}
      spec:
        image: ghcr.io/acme/api
        interval: 1m
      """;

  private static String policy(String choice) {
    return """
    apiVersion: image.toolkit.fluxcd.io/v1
    kind: ImagePolicy
    metadata:
      name: api
      namespace: flux-system
    spec:
      imageRepositoryRef:
        name: api
      policy:
    """
        + choice;
  }

  private static Incident marked() {
    return new Incident()
        .fixing(
            "apps/kustomization.yaml",
            3,
            """
            images:
            - name: ghcr.io/acme/api
              newTag: 1.5.0 # {"$imagepolicy": "flux-system:api:tag"}
            """);
  }

  private static Incident with(String objects) {
    return marked().file(FILE, objects).live(objects);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        ">=1.0.0; 1.5.0; >=1.0.0 !=1.5.0",
        ">=1.0, <2.0; v1.5.0; >=1.0, <2.0, !=1.5.0",
        "1.x || ^2.1 || >1.2; 1.5.0; 1.x !=1.5.0 || ^2.1 || >1.2 !=1.5.0",
        "1.0 - 1.9; 1.5; 1.0 - 1.9 !=1.5.0",
        "1.x || ~1.5.0-0; 1.5.0-rc.1; 1.x || ~1.5.0-0 !=1.5.0-rc.1",
        "* !=1.4.2; 1.5.0; * !=1.4.2 !=1.5.0"
      })
  void aRangeLosesOnlyTheBadVersion(String range, String bad, String expected) {
    String before = policy(SEMVER.replace(">=1.0.0", range)) + REPOSITORY;

    assertThat(with(before).versions("1.4.1", bad).edited(FILE))
        .isEqualTo(policy(SEMVER.replace(">=1.0.0", expected)) + REPOSITORY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"~1.4.0", "<1.5", "^0.9 || 2.x", ">=1.0.0 !=1.5.0", "<=1.4"})
  void aVersionOutsideTheRangeIsLeftAlone(String range) {
    with(policy(SEMVER.replace(">=1.0.0", range))).isLeftAlone();
  }

  @Test
  void anotherPolicyIsServedByTheRepositoryWhichKeepsItsDefault() {
    String before = policy(BUILDS) + REPOSITORY;
    String list = "  exclusionList:\n    - \"^.*\\\\.sig$\"\n    - \"^main-0b-100$\"\n";

    assertThat(with(before).versions("main-fa-99", "main-0b-100").edited(FILE))
        .isEqualTo(before + list);
    with(before).versions("main-0b-100", "main-fa-99").isLeftAlone();
    with(before).versions("main-fa-99", "hotfix-200").isLeftAlone();
  }

  @Test
  void anExistingListGrowsUpToTheLimitOfItsSchema() {
    String start = policy("    alphabetical: {}\n") + REPOSITORY + "  exclusionList:\n";

    assertThat(with(start + "  - '^dev'\n").edited(FILE))
        .endsWith("  - '^dev'\n  - '^1\\.5\\.0$'\n");
    assertThat(with(start + "  - '^dev'\n".repeat(25)).warning()).contains("cannot safely edit");
    with(start + "  - '^1.5'\n").isLeftAlone();
  }

  @Test
  void aRangeFromAVariableIsLeftToTheRepository() {
    String written = policy(SEMVER.replace(">=1.0.0", "${RANGE}")) + REPOSITORY;

    assertThat(marked().file(FILE, written).live(policy(SEMVER) + REPOSITORY).edited(FILE))
        .startsWith(written)
        .contains("exclusionList");
  }

  @Test
  void aPolicyOfAnotherRepositoryGivesTheRangeToSet() {
    assertThat(marked().live(policy(SEMVER)).warning())
        .contains("range of ImagePolicy flux-system/api to \">=1.0.0 !=1.5.0\"");
    assertThat(marked().withoutRightToList().warning()).contains("ImagePolicy flux-system/api");
  }

  @Test
  void theRepositoryIsEnoughWithoutTheRightToList() {
    assertThat(marked().file(FILE, policy(SEMVER)).withoutRightToList().edited(FILE))
        .contains("!=1.5.0");
  }

  @Test
  void thePolicyOfTheClusterThatRunsItIsEdited() {
    Incident incident =
        with(policy(SEMVER))
            .file("clusters/dev/images.yaml", policy(SEMVER))
            .deployer("{kind: Kustomization, spec: {path: ./clusters/prod}}");

    assertThat(incident.edited(FILE)).contains("!=1.5.0");
  }

  @Test
  void aMarkerOnAnotherLineDoesNotCount() {
    String lines = "a: 1.5.0\nb: 2.0.0 # {\"$imagepolicy\": \"flux-system:api:tag\"}\n";

    new Incident().fixing("values.yaml", 1, lines).live(policy(SEMVER)).isLeftAlone();
  }

  @Test
  void aDigestCannotBeExcluded() {
    Incident incident =
        with(policy("    alphabetical: {}\n  digestReflectionPolicy: Always\n"))
            .versions("sha256:aa", "sha256:bb");

    assertThat(incident.warning()).contains("A digest cannot be excluded");
  }
}
