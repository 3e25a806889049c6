package dev.tasuki.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.message.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * What the catalogue, runs, hands, the worker and the starter say to people is known in Japanese.
 */
class JapaneseOfRunsTest {
  private static final String ADD = "add it to a pair of files (_en and _ja) of dev.tasuki.message";
  private static final Path SENTENCES = Path.of("../values/src/main/resources/dev/tasuki/message");
  private static final Path ENGLISH_ONLY = Path.of("src/test/resources/english-only.txt");
  private static final List<String> SPEAKERS =
      List.of(
          "../workflows/src/main/java",
          "../activities/src/main/java",
          "../starter/src/main/java",
          "../worker/src/main/java",
          "../sandbox/src/main/java/dev/tasuki/sandbox/trial");

  @Test
  void whatPeopleAreShownOfTheCatalogueHasAJapaneseSentence() {
    List<String> shown = new ArrayList<>();
    for (ActionContract<?, ?> contract : StandardCatalogue.get().all()) {
      shown.add(contract.summary());
      shown.addAll(whyNoUndo(contract.inverse()));
      shown.addAll(needed(ContractSchema.of(contract).inputs()));
      for (ContractFacts facts : contract.variants().all().stream().map(contract::facts).toList()) {
        shown.addAll(whyNoUndo(facts.inverse()));
        shown.addAll(needed(facts.schema().inputs()));
      }
    }
    assertThat(shown).hasSizeGreaterThan(300);
    assertThat(shown).filteredOn(text -> !Sentences.knows(text)).as(ADD).isEmpty();
  }

  @Test
  void aMissingInputIsDescribedInJapanese() {
    String missing = "the action \"kubernetes.cordon\" needs the input \"node\": Name of the node.";
    assertThat(ProblemText.in(missing, Locale.JAPANESE))
        .isEqualTo("アクション「kubernetes.cordon」には入力「node」が必要です（ノード名）");
  }

  /** Sentences are put together in many ways, so their pieces of four words or more are sought. */
  @Test
  void whatRunsHandsAndTheStarterSayHasAJapaneseSentence() throws IOException {
    StringBuilder known = new StringBuilder(Files.readString(ENGLISH_ONLY));
    for (Path file : files(SENTENCES, "_en.properties")) {
      known.append(Files.readString(file));
    }
    List<Path> sources = new ArrayList<>();
    for (String speaker : SPEAKERS) {
      sources.addAll(files(Path.of(speaker), ".java"));
    }
    List<String> said = SaidTexts.in(sources, "(Illegal|Unchecked).*");
    assertThat(said).filteredOn(Sentences::knows).hasSizeGreaterThan(500);
    assertThat(
            said.stream()
                .filter(text -> !Sentences.knows(text))
                .flatMap(text -> Stream.of(text.split(SaidTexts.VALUE + "|\n", -1)))
                .map(piece -> piece.replaceAll("^\\W+|\\W+$", ""))
                .filter(piece -> piece.split(" ", -1).length >= 4 && known.indexOf(piece) < 0)
                .distinct())
        .as("%s, or to %s", ADD, ENGLISH_ONLY)
        .isEmpty();
  }

  private static List<String> whyNoUndo(Inverse inverse) {
    return inverse instanceof Inverse.NotNeeded reason ? List.of(reason.why()) : List.of();
  }

  /** An input is described to whoever left it out. */
  private static List<String> needed(List<ContractSchema.Input> inputs) {
    List<String> descriptions = new ArrayList<>();
    for (ContractSchema.Input input : inputs) {
      if (input.required() || input.constant()) {
        descriptions.add(input.description());
      }
      descriptions.addAll(needed(input.fields()));
    }
    return descriptions;
  }

  private static List<Path> files(Path root, String end) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(file -> file.toString().endsWith(end)).sorted().toList();
    }
  }
}
