package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.git.Splice;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Turns splices into new texts. They are pushed before any approval, so they can only bring back
 * earlier lines of the same file, or write words and earlier lines into files of settings.
 */
public record Splices(RepositoryCopy copy, String branch, RevCommit at, String to) {
  private static final Pattern SETTINGS =
      Pattern.compile("(?i).*\\.(ya?ml|json|env|properties|tpl)");

  /** The new text of each file; absent for one that is deleted. */
  public Map<String, Optional<String>> texts(List<Splice> splices) throws IOException {
    SourceTree head = copy.tree(at);
    Map<String, Optional<String>> texts = new TreeMap<>();
    for (String file : splices.stream().map(Splice::file).distinct().toList()) {
      RepositoryCopy.checkPath(file);
      if (!copy.declared().allows(file)) {
        throw refused(Text.of("git.undeclared-path", file, copy.declared().name()));
      }
      List<Splice> own =
          splices.stream()
              .filter(one -> one.file().equals(file))
              .sorted(Comparator.comparingLong(Splice::start).thenComparingLong(Splice::end))
              .toList();
      String text = spliced(copy.textIfPresent(at.getTree(), file).orElse(""), own, head);
      boolean deleted = text.isEmpty() && isAbsentFromSource(own.getFirst());
      texts.put(file, deleted ? Optional.empty() : Optional.of(text));
    }
    return texts;
  }

  /** Whether a splice may write a word, or lines of another file, into this one. */
  public static boolean holdsSettings(SourceTree tree, String file) {
    return !DeclaredRepository.mayDefineCi(file)
        && (SETTINGS.matcher(file).matches()
            || tree.text(file).stream()
                .flatMap(text -> YamlValues.of(text).stream())
                .anyMatch(value -> !value.path().isEmpty()));
  }

  public static boolean isWord(String text) {
    return YamlValues.WRITABLE.matcher(text).matches();
  }

  private String spliced(String old, List<Splice> splices, SourceTree head) throws IOException {
    StringBuilder text = new StringBuilder();
    int done = 0;
    for (Splice splice : splices) {
      if (splice.start() < done || splice.end() < splice.start() || splice.end() > old.length()) {
        throw invalid(splice);
      }
      text.append(old, done, (int) splice.start()).append(replacement(old, splice, head));
      done = (int) splice.end();
    }
    return text.append(old, done, old.length()).toString();
  }

  private String replacement(String old, Splice splice, SourceTree head) throws IOException {
    if (splice.source().isEmpty()) {
      String word = splice.word().isEmpty() ? to : splice.word();
      if (!isWord(word) || !holdsSettings(head, splice.file())) {
        throw invalid(splice);
      }
      return word;
    }
    String source = sourceTree(splice).text(sourceFile(splice)).orElse("");
    if (splice.sourceEnd() < splice.sourceStart() || splice.sourceEnd() > source.length()) {
      throw invalid(splice);
    }
    String text = source.substring((int) splice.sourceStart(), (int) splice.sourceEnd());
    boolean lines =
        areLines(old, splice.start(), splice.end())
            && areLines(source, splice.sourceStart(), splice.sourceEnd());
    if (lines && sourceFile(splice).equals(splice.file())) {
      return text;
    }
    if ((lines || text.isEmpty() || isWord(text)) && holdsSettings(head, splice.file())) {
      return text;
    }
    throw invalid(splice);
  }

  /** Only the branch's own past has been reviewed. */
  private SourceTree sourceTree(Splice splice) throws IOException {
    Optional<RevCommit> commit = copy.commitOn(branch, splice.source().split(":", 2)[0]);
    if (commit.isEmpty()
        || !copy.contains(at, commit.get())
        || !copy.declared().allowsReading(sourceFile(splice))) {
      throw invalid(splice);
    }
    return copy.tree(commit.get());
  }

  private boolean isAbsentFromSource(Splice splice) throws IOException {
    return !splice.source().isEmpty()
        && sourceTree(splice).kind(sourceFile(splice)) == SourceTree.Kind.MISSING;
  }

  private static String sourceFile(Splice splice) {
    return splice.source().split(":", 2)[1];
  }

  private static boolean areLines(String text, long start, long end) {
    return LongStream.of(start, end)
        .allMatch(at -> at == 0 || at == text.length() || text.charAt((int) at - 1) == '\n');
  }

  private static RunbookException invalid(Splice splice) {
    return refused(Text.of("git.bad-splice", OutsideText.line(splice.file(), 200), splice.start()));
  }

  private static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.TARGET_INVALID, why);
  }
}
