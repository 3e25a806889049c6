package dev.tasuki.activities.gitops.updaters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.Exclusion.Program;
import dev.tasuki.values.error.RunbookException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any runbook may pass an exclusion, and it is pushed without an approval. */
class ExclusionTest {
  private static final String APPLICATION =
      """
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata:
        name: shop
        annotations:
          argocd-image-updater.argoproj.io/image-list: api=ghcr.io/acme/api
      """;

  private final SourceTree tree =
      new Incident()
          .file("renovate.json", "{}")
          .file("package.json", "{}")
          .file("shop.yaml", APPLICATION)
          .file("other.yaml", APPLICATION.replace("argoproj.io/v1alpha1", "example.com/v1"))
          .tree();

  @ParameterizedTest
  @ValueSource(strings = {"*", "1.*", "1,2", "1|.", "1\n", "{{exec}}", "${HOME}", "", "1\"", "a b"})
  void aNameOrVersionWithSyntaxOfItsOwnIsRefused(String text) {
    for (Exclusion exclusion :
        List.of(
            new Exclusion(Program.RENOVATE, "renovate.json", "", "", text, List.of("1.5.0")),
            new Exclusion(Program.RENOVATE, "renovate.json", "", "", "api", List.of(text)))) {
      assertThatThrownBy(() -> Updaters.apply(List.of(exclusion), tree))
          .isInstanceOf(RunbookException.class)
          .hasMessageContaining("without wildcards");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RENOVATE, package.json, '', '', ghcr.io/acme/api",
    "RENOVATE, .renovaterc, '', '', ghcr.io/acme/api",
    "FLUX, shop.yaml, Application/shop, '', ghcr.io/acme/api",
    "IMAGE_UPDATER, other.yaml, Application/shop, api, ghcr.io/acme/api",
    "IMAGE_UPDATER, shop.yaml, Application/mail, api, ghcr.io/acme/api",
    "IMAGE_UPDATER, shop.yaml, Application/shop, web, ghcr.io/acme/api",
    "IMAGE_UPDATER, shop.yaml, Application/shop, api, ghcr.io/acme/web"
  })
  void nothingButTheConfigurationOfThatImageIsEdited(
      Program program, String file, String object, String alias, String name) {
    Exclusion exclusion = new Exclusion(program, file, object, alias, name, List.of("1.5.0"));

    assertThatThrownBy(() -> Updaters.apply(List.of(exclusion), tree))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining(file + " has no configuration");
  }

  @Test
  void exclusionsInOneFileAddUp() {
    List<Exclusion> exclusions =
        Stream.of("acme/api", "acme/web")
            .map(name ->
                new Exclusion(Program.RENOVATE, "renovate.json", "", "", name, List.of("2")))
            .toList();

    assertThat(Updaters.apply(exclusions, tree).get("renovate.json"))
        .contains("acme/api", "acme/web");
  }
}
