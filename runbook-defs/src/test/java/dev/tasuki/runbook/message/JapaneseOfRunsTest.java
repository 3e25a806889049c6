package dev.tasuki.runbook.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.values.message.Sentences;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Action contracts and old histories hold only English, and are still shown in Japanese. */
class JapaneseOfRunsTest {

  private static final String AROUND_A_PART = "none: ";
  private static final Path SENTENCES =
      Path.of("../libs/texts/src/main/resources/dev/tasuki/texts/message");

  private static final Path RELEASED = Path.of("src/test/resources/released-sentences.txt");

  /** What Japanese sentences quote, and commands at their end. */
  private static final Pattern QUOTED =
      Pattern.compile("「[^」]*」|\"[^\"]*\"|`[^`]*`|(\\./)?(tasuki|/runbook|kubectl) [ -~]*");

  private static final Pattern WORD =
      Pattern.compile("(?<![\\w./-])[A-Za-z][a-z]+(?![\\w/-]|\\.\\w)");
  private static final Pattern TWO_WORDS = Pattern.compile("\\b[a-z]{2,} [a-z]{2,}\\b");

  /** Words that Japanese sentences have in Latin letters, such as Pod and cordon. */
  private static final Set<String> TERMS = new HashSet<>();

  @BeforeAll
  static void readTerms() throws IOException {
    for (String sentence : sentences("_ja.properties")) {
      WORD.matcher(QUOTED.matcher(sentence).replaceAll(" "))
          .results()
          .forEach(word -> TERMS.add(word.group()));
    }
  }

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
    assertThat(shown)
        .filteredOn(text -> Text.ofContract(text).in(Locale.JAPANESE).equals(text))
        .as("add it to dev/tasuki/texts/message/catalogue")
        .isEmpty();
  }

  @Test
  void aShippedContractHasKeysAndThatOfATeamIsNeverTranslated() {
    assertThat(Text.ofContract("AWS calls it VpcId.")).isEqualTo(Text.of("aws-calls-it", "VpcId"));
    assertThat(Text.ofContract("the node is gone").in(Locale.JAPANESE))
        .isEqualTo("the node is gone");
    assertThat(Text.ofPinnedContract("the node is gone").in(Locale.JAPANESE))
        .isEqualTo("ノードがすでにありません");
  }

  @Test
  void aMissingInputIsDescribedInJapanese() {
    Text missing =
        Text.of(
            "action.input-missing-described",
            "kubernetes.cordon",
            "node",
            Text.ofContract("Name of the node."));

    assertThat(missing.in(Locale.JAPANESE))
        .isEqualTo("アクション「kubernetes.cordon」には入力「node」が必要です（ノード名）");
  }

  @Test
  void sentencesThatEarlierReleasesStoredKeepTheirJapanese() throws IOException {
    assertThat(lines(RELEASED))
        .filteredOn(sentence -> !isJapanese(sentence))
        .extracting(sentence -> Sentences.in(sentence, Locale.JAPANESE))
        .isEmpty();
  }

  private static boolean isJapanese(String english) {
    String said = Sentences.in(english, Locale.JAPANESE);
    String own = QUOTED.matcher(said).replaceAll("、");
    return !said.endsWith(english.replaceFirst("^" + AROUND_A_PART, ""))
        && !TWO_WORDS.matcher(own).find()
        && WORD.matcher(own).results().allMatch(word -> TERMS.contains(word.group()));
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("# "))
        .map(line -> line.replace("\\n", "\n"))
        .toList();
  }

  private static List<String> sentences(String end) throws IOException {
    List<String> sentences = new ArrayList<>();
    for (Path file : files(SENTENCES, end)) {
      Properties read = new Properties();
      read.load(new StringReader(Files.readString(file)));
      read.values().forEach(sentence -> sentences.add(sentence.toString()));
    }
    return sentences;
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
