package dev.tasuki.activities.gitops.updaters;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.message.Text;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageUpdaterTest {
  private static final String KEY = "argocd-image-updater.argoproj.io/";
  private static final String BOT = "argocd-image-updater <noreply@argoproj.io>";
  private static final String FILE = "argo/shop.yaml";
  private static final String BOTH = "image-list: api=ghcr.io/acme/api:1.x, web=ghcr.io/acme/web";

  private static final String UPDATER =
      """
      apiVersion: argocd-image-updater.argoproj.io/v1alpha1
      kind: ImageUpdater
      metadata:
        name: images
        namespace: argocd
      spec:
        commonUpdateSettings:
          updateStrategy: newest-build
          ignoreTags: [latest]
        applicationRefs:
        - namePattern: "*"
          images:
          - alias: api
            imageName: ghcr.io/acme/api
        - namePattern: "*"
          labelSelectors:
            matchLabels: {tier: prod}
          images:
          - alias: web
            imageName: ghcr.io/acme/web
          - alias: api
            imageName: ghcr.io/acme/api # the backend
      """;

  private static final String SET =
      """
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata:
        name: shops
      spec:
        template:
          metadata:
            name: '{{.path.basename}}'
            annotations:
              argocd-image-updater.argoproj.io/image-list: api=ghcr.io/acme/api
          spec:
            project: default
      """;

  private static String application(String... annotations) {
    return """
    # The shop.
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    metadata:
      name: shop
      namespace: argocd
      labels: {tier: prod}
      annotations:
        team: shop
    %sspec:
      source:
        path: apps/shop
    """
        .formatted(
            Stream.of(annotations)
                .map(line -> "    " + KEY + line + "\n")
                .collect(Collectors.joining()));
  }

  private static Incident annotated(String... annotations) {
    return new Incident().file(FILE, application(annotations)).deployer(application(annotations));
  }

  private static Incident ofSet(String set) {
    String owner = "  ownerReferences: [{kind: ApplicationSet, name: shops}]\n  labels:";
    return new Incident()
        .file(FILE, set)
        .deployer(application("image-list: api=ghcr.io/acme/api").replace("  labels:", owner));
  }

  @Test
  void theTagIsIgnoredForItsAliasAlone() {
    assertThat(annotated(BOTH).edited(FILE)).isEqualTo(application(BOTH, "api.ignore-tags: 1.5.0"));
  }

  @Test
  void theListOfTheAliasKeepsItsQuotesAndCommentInAFileFromWindows() {
    String before = application(BOTH, "api.ignore-tags: 'dev-*' # never");
    String other = "---\n" + application(BOTH).replace("name: shop", "name: mail");
    Incident incident =
        new Incident()
            .file(FILE, Incident.onWindows(before + other))
            .deployer(before)
            .versions("1.4.1", "1.5.0", "1.5.1@sha256:ab");

    assertThat(incident.edited(FILE))
        .isEqualTo(Incident.onWindows(before.replace("dev-*", "dev-*, 1.5.0, 1.5.1") + other));
  }

  @Test
  void theListOfTheWholeApplicationIsCarriedOver() {
    assertThat(annotated(BOTH, "ignore-tags: latest").edited(FILE))
        .contains(KEY + "ignore-tags: latest\n", KEY + "api.ignore-tags: \"latest, 1.5.0\"\n");
  }

  @Test
  void aTagThatLooksLikeANumberStaysText() {
    assertThat(annotated(BOTH).versions("1.9", "1.10").edited(FILE))
        .contains("api.ignore-tags: \"1.10\"\n");
  }

  @Test
  void anImageWithoutAnAliasIsEditedOnlyIfItIsTheOnlyOne() {
    assertThat(annotated("image-list: ghcr.io/acme/api:>=1.0").edited(FILE))
        .contains(KEY + "ignore-tags: 1.5.0\n");
    assertThat(annotated("image-list: ghcr.io/acme/api, ghcr.io/acme/web").warning())
        .contains("needs an alias", "ALIAS.ignore-tags");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "image-list: web=ghcr.io/acme/web",
        "image-list: api=ghcr.io/acme/api-docs",
        "image-list: api=quay.io/acme/api",
        "image-list: api=ghcr.io/acme/api:~1.4",
        BOTH + ";api.allow-tags: regexp:^1\\.4\\.",
        BOTH + ";api.ignore-tags: 1.5.*",
        BOTH + ";update-strategy: digest"
      })
  void aPersonsTagThatItWouldNotChooseIsLeftAlone(String annotations) {
    annotated(annotations.split(";", -1)).isLeftAlone();
  }

  @Test
  void aParentThatPassesTheTagOnIsEdited() {
    Incident incident =
        new Incident()
            .by(BOT)
            .file(FILE, application(BOTH))
            .deployer(application().replace("name: shop", "name: child"))
            .deployer(application(BOTH));

    assertThat(incident.edited(FILE)).contains("api.ignore-tags: 1.5.0");
  }

  @Test
  void aDowngradeDoesNotComeBack() {
    annotated(BOTH).versions("1.4.1", "1.3.0").isLeftAlone();
  }

  @Test
  void aDigestCannotBeExcluded() {
    Incident incident =
        annotated("image-list: api=ghcr.io/acme/api:stable", "api.update-strategy: digest")
            .versions("stable@sha256:aa", "stable@sha256:bb");

    assertThat(incident.warning()).contains("point that tag at a good image");
  }

  @Test
  void aWarningSaysWhatToSetIfTheFileIsElsewhere() {
    String advice = "annotation " + KEY + "api.ignore-tags of Application shop to \"1.5.0\"";

    assertThat(new Incident().deployer(application(BOTH)).warning()).contains(advice);
    assertThat(annotated(BOTH).declaring("apps/").warning()).contains(FILE, "outside", advice);
  }

  @Test
  void itsCommitWithoutAnyConfigurationGivesAWarning() {
    assertThat(annotated().by(BOT).warning()).contains("Argo CD Image Updater", "1.5.0");
    annotated().by("Developer <dev@example.com>", "Remove image-updater").isLeftAlone();
  }

  @Test
  void aFileThatAPatchOverridesIsNotEdited() {
    Incident incident =
        new Incident()
            .file(FILE, application(BOTH))
            .deployer(application(BOTH, "api.ignore-tags: latest"));

    assertThat(incident.warning()).contains("no effect", "\"latest, 1.5.0\"");
  }

  @Test
  void theApplicationOfAnotherClusterIsNotEdited() {
    String staging = application(BOTH).replace("apps/shop", "apps/staging");

    assertThat(annotated(BOTH).file("argo/a.yaml", staging).edited(FILE)).contains("apps/shop");
    assertThat(annotated(BOTH).file("argo/a.yaml", application(BOTH)).warning())
        .contains("cannot tell which file");
  }

  @Test
  void theTemplateOfAnApplicationSetIsEditedWithARemark() {
    String line = "        " + KEY + "api.ignore-tags: 1.5.0\n";

    assertThat(ofSet(SET).edited(FILE)).isEqualTo(SET.replace("    spec:", line + "    spec:"));
    assertThat(ofSet(SET).find().note().english()).contains("other applications");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{{`{{.path.basename}}`}}", "{{ \"{{\" }}.path.basename{{ \"}}\" }}"})
  void anApplicationSetMayStandInAChart(String escaped) {
    assertThat(ofSet(SET.replace("{{.path.basename}}", escaped)).edited(FILE))
        .contains(escaped, "api.ignore-tags: 1.5.0");
  }

  @Test
  void aTemplateThatServesOtherImagesIsNotEdited() {
    assertThat(ofSet(SET.replace("acme/api", "acme/{{.path.basename}}")).warning())
        .contains("cannot safely edit");
  }

  @Test
  void aParentsTemplateIsEditedUnlessItAddsAnnotations() {
    String template =
        "{{- if .Values.shop }}\n"
            + application(BOTH)
                .replace("argocd\n", "{{ .Values.namespace | quote }}\n")
                .replace("path: apps/shop", "{{- toYaml .Values.source | nindent 4 }}")
            + "{{- end }}\n";
    String open = template.replace("spec:", "    {{- toYaml .Values.more | nindent 4 }}\nspec:");

    assertThat(annotated(BOTH).file(FILE, template).edited(FILE))
        .isEqualTo(template.replace("spec:", "    " + KEY + "api.ignore-tags: 1.5.0\nspec:"));
    assertThat(annotated(BOTH).file(FILE, open).warning()).contains("cannot safely edit");
  }

  @Test
  void theMostSpecificReferenceOfAResourceKeepsWhatItInherits() {
    String settings =
        """
              commonUpdateSettings:
                ignoreTags:
                  - latest
                  - 1.5.0
                updateStrategy: newest-build
        """;

    assertThat(annotated().file("u.yaml", UPDATER).live(UPDATER).edited("u.yaml"))
        .isEqualTo(UPDATER + settings);
    assertThat(annotated().file("u.yaml", UPDATER).withoutRightToList().edited("u.yaml"))
        .isEqualTo(UPDATER + settings);
  }

  @Test
  void anImagesOwnListGrows() {
    String own = UPDATER + "      commonUpdateSettings:\n        ignoreTags: [\"rc-*\"] # tests\n";

    assertThat(annotated().file("u.yaml", own).live(own).edited("u.yaml"))
        .isEqualTo(own.replace("\"rc-*\"", "\"rc-*\", \"1.5.0\""));
  }

  @Test
  void aResourceForOtherApplicationsIsLeftAlone() {
    annotated().live(UPDATER.replace("\"*\"", "mail-*")).isLeftAlone();
    annotated().live(UPDATER.replace("namespace: argocd", "namespace: other")).isLeftAlone();
    annotated().file("examples/u.yaml", UPDATER).isLeftAlone();
  }

  @Test
  void aResourceMayLeaveTheSettingsToTheAnnotations() {
    String deferring = UPDATER.replace("    labelSel", "    useAnnotations: true\n    labelSel");

    assertThat(annotated(BOTH).live(deferring).edited(FILE)).contains("api.ignore-tags: 1.5.0");
  }

  @Test
  void aTagThatItWroteIntoTheApplicationIsNoCommitsFault() {
    String override = "    helm: {parameters: [{name: image.tag, value: 1.5.0}]}\n";
    JsonNode direct = Incident.objects(application(BOTH) + override).getFirst();
    JsonNode inGit =
        Incident.objects(application(BOTH, "write-back-method: git") + override).getFirst();

    assertThat(Updaters.inApplication(direct, Incident.API + ":1.5.0").english())
        .contains("into Application shop itself");
    assertThat(Updaters.inApplication(direct, Incident.API + ":1.6.0")).isEqualTo(Text.EMPTY);
    assertThat(Updaters.inApplication(direct, "redis:1.5.0")).isEqualTo(Text.EMPTY);
    assertThat(Updaters.inApplication(inGit, Incident.API + ":1.5.0")).isEqualTo(Text.EMPTY);
  }
}
