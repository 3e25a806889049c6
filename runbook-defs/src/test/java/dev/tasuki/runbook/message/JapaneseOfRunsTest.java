package dev.tasuki.runbook.message;

import static dev.tasuki.runbook.message.SaidTexts.VALUE;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the catalogue and the code that runs say to users is known in Japanese. */
class JapaneseOfRunsTest {
  private static final String ADD = "make it a Text, with a key in dev/tasuki/texts/message";
  private static final String AROUND_A_PART = "none: ";
  private static final Path SENTENCES =
      Path.of("../texts/src/main/resources/dev/tasuki/texts/message");
  private static final Path ENGLISH_ONLY = Path.of("src/test/resources/english-only.txt");
  private static final Path JOINED = Path.of("src/test/resources/joined-sentences.txt");

  /** The modules that read files need no scan: a problem takes only a {@link Text}. */
  private static final List<String> SPEAKERS =
      List.of(
          "runs",
          "incidents",
          "slack",
          "protocol",
          "journal",
          "workflows",
          "activities",
          "starter",
          "worker",
          "sandbox",
          "cli",
          "runbook-defs/src/main/java/dev/tasuki/runbook/plan",
          "runbook-defs/src/main/java/dev/tasuki/runbook/search",
          "runbook-defs/src/main/java/dev/tasuki/runbook/trigger");

  /** Fakes speak as the systems that they simulate. */
  private static final Pattern PLAYS_OTHERS =
      Pattern.compile(
          "/sandbox/((alert|aws|controlplane|git|kubernetes|recorded|slack|systems|scenario)/|process/GiteaServer)");

  /** Command lines, options, headers, queries, formats of times, patterns, markup and scripts. */
  private static final Pattern FOR_PROGRAMS =
      Pattern.compile(
          "(?s)(\\./)?(tasuki|/runbook|temporal operator) .*|(77)* \\[?--[a-z].*|(?i:bearer|basic) (77)?"
              + "|.*(application/json|text/plain|charset=|yyyy-MM|ExecutionStatus|[A-Za-z] [<>]?= '|\\(\\?[a-z]\\)).*"
              + "|\\s*(select |insert into |set |[<^]|# ).*|.*(: \\{|:\n ).*[^7]");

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
    assertThat(shown).filteredOn(text -> !Sentences.knows(text)).as(ADD).isEmpty();
  }

  @Test
  void aMissingInputIsDescribedInJapanese() {
    Text missing =
        Text.of(
            "action.input-missing-described",
            "kubernetes.cordon",
            "node",
            Text.unkeyed("Name of the node."));

    assertThat(missing.in(Locale.JAPANESE))
        .isEqualTo("アクション「kubernetes.cordon」には入力「node」が必要です（ノード名）");
  }

  @Test
  void noEnglishIsLeftInSentencesThatArePutTogetherFromPieces() throws IOException {
    assertThat(lines(JOINED))
        .filteredOn(sentence -> !isJapanese(sentence))
        .extracting(sentence -> Sentences.in(sentence, Locale.JAPANESE))
        .as(ADD)
        .isEmpty();
  }

  /** A text of one word and nothing else cannot be told from a name, and is left out. */
  @Test
  void whateverTheCodeSaysIsJapaneseOrAPieceOfASentenceThatIs() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String speaker : SPEAKERS) {
      Path root = Path.of("..", speaker, speaker.contains("/") ? "" : "src/main/java");
      sources.addAll(files(root, ".java"));
    }
    sources.removeIf(file -> PLAYS_OTHERS.matcher(file.toString()).find());
    // It quotes earlier releases, and says nothing itself.
    sources.removeIf(file -> file.endsWith("EarlierViews.java"));
    List<String> said = SaidTexts.in(sources, "(Illegal|Unchecked).*").stream().distinct().toList();
    assertThat(said).filteredOn(Sentences::knows).hasSizeGreaterThan(100);
    assertThat(withoutJapanese(said))
        .as("%s; a piece also in a whole sentence to %s; else to %s", ADD, JOINED, ENGLISH_ONLY)
        .isEmpty();
  }

  @Test
  void shortTextsAndThoseThatAGeneralSentenceSwallowsAreNoticed() throws IOException {
    List<String> english =
        List.of("too hot", "77 apples", "ate 77", "changes nothing: it is cold", "makes 77 bigger");
    assertThat(withoutJapanese(english)).isEqualTo(english);
  }

  private static List<String> withoutJapanese(List<String> texts) throws IOException {
    List<String> joined = lines(JOINED);
    List<String> sentences = sentences("_en.properties");
    Set<String> englishOnly =
        lines(ENGLISH_ONLY).stream()
            .map(line -> line.replace("{}", VALUE))
            .collect(Collectors.toSet());
    return texts.stream()
        .filter(text -> text.contains(" ") && WORD.matcher(text.replace(VALUE, " ")).find())
        .filter(text -> !FOR_PROGRAMS.matcher(text).matches())
        .filter(text -> !englishOnly.contains(text.strip().lines().findFirst().orElseThrow()))
        .filter(text -> !isJapanese(text) && !isJapanese(AROUND_A_PART + text))
        .filter(text -> !isPieceOf(joined, text))
        // A few words stand in some sentence by chance.
        .filter(text -> text.strip().split(" ", -1).length < 5 || !isPieceOf(sentences, text))
        .toList();
  }

  private static boolean isJapanese(String english) {
    String said = Sentences.in(english, Locale.JAPANESE);
    String own = QUOTED.matcher(said).replaceAll("、");
    return !said.endsWith(english.replaceFirst("^" + AROUND_A_PART, ""))
        && !TWO_WORDS.matcher(own).find()
        && WORD.matcher(own).results().allMatch(word -> TERMS.contains(word.group()));
  }

  private static boolean isPieceOf(List<String> sentences, String text) {
    Pattern piece =
        Pattern.compile(
            Stream.of(text.split(VALUE, -1))
                .filter(fixed -> !fixed.isEmpty())
                .map(Pattern::quote)
                .collect(Collectors.joining(".*", text.matches("(?s)[A-Za-z].*") ? "\\b" : "", "")),
            Pattern.DOTALL);
    return sentences.stream().anyMatch(piece.asPredicate());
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
