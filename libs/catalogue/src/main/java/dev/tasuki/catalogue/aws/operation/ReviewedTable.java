package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The reviewed operations of one service, from {@code reviewed/SERVICE.yaml}, with defaults for
 * unlisted ones. See docs/reference/aws-operations.md for the keys.
 */
record ReviewedTable(
    SortedMap<String, ReviewedRow> rows, List<Pattern> secret, List<Pattern> notSecret) {
  private static final String ANSWERS_SECRET =
      "it answers a secret, which would stay in the history of the run";
  private static final String GRANTS_ACCESS = "it answers credentials or a link that grants access";
  private static final String STREAMS = "it sends or answers a stream of bytes";

  /**
   * AWS also gives the Read access level to operations such as ReceiveMessage, so the verb must
   * indicate a read too.
   */
  private static final Pattern READING_VERB =
      Pattern.compile("(Batch|Admin)?(Describe|Get|Head|List|Lookup|Search)[A-Z].*");

  private static final Set<String> READING_LEVELS = Set.of("List", "Read");

  static ReviewedTable of(String service) {
    return read(service, file(service));
  }

  private static SourceText file(String service) {
    String file = "reviewed/" + service + ".yaml";
    return new SourceText(file, OperationFiles.text(file).orElse("{}"));
  }

  /**
   * Reads a table. It ships with Tasuki, so a mistake in it is a bug.
   *
   * @throws IllegalStateException with every mistake and its place
   */
  static ReviewedTable read(String service, SourceText file) {
    Problems problems = new Problems();
    return YamlReader.read(file, problems)
        .flatMap(root -> MappingReader.of(root, Text.literal(file.file()), problems))
        .map(root -> whole(service, root))
        .filter(_ -> !problems.hasErrors())
        .orElseThrow(
            () -> new IllegalStateException("the catalogue is wrong: " + problems.sorted()));
  }

  private static ReviewedTable whole(String service, MappingReader root) {
    ReviewedTable table =
        root.text("like")
            .map(other -> read(service, file(other)))
            .orElseGet(() -> own(service, root));
    root.done();
    return table;
  }

  private static ReviewedTable own(String service, MappingReader root) {
    SortedMap<String, ReviewedRow> rows = new TreeMap<>();
    // Of an operation that is named twice the more cautious row counts.
    root.texts("reads")
        .forEach(name -> rows.put(name.text(), plain(true, Risk.READ, Optional.empty())));
    rows.putAll(new ChangeRows(service, root).all());
    root.texts("answers-secret")
        .forEach(name -> rows.put(name.text(), refused(true, ANSWERS_SECRET)));
    root.texts("grants-access")
        .forEach(name -> rows.put(name.text(), refused(true, GRANTS_ACCESS)));
    return new ReviewedTable(rows, members(root, "secret"), members(root, "not-secret"));
  }

  /** Each is {@code member} or {@code Shape.member}, with {@code *} for any letters. */
  private static List<Pattern> members(MappingReader root, String key) {
    return root.texts(key).stream()
        .map(name -> name.text().contains(".") ? name.text() : "*." + name.text())
        .map(name -> Pattern.compile(name.replace(".", "[.]").replace("*", "[^.]*")))
        .toList();
  }

  ReviewedRow row(AwsOperation operation) {
    if (operation.streams()) {
      return refused(false, STREAMS);
    }
    boolean reads =
        READING_VERB.matcher(operation.name()).matches()
            && operation.access().map(READING_LEVELS::contains).orElse(true);
    return rows.getOrDefault(
        operation.name(), plain(false, reads ? Risk.READ : Risk.DANGEROUS, Optional.empty()));
  }

  /** The shape with the table's corrections of what the model calls secret. */
  AwsShape withSecrets(String name, AwsShape shape) {
    return shape.withMembers(
        shape.members().stream()
            .map(member ->
                member.withSecret(
                    shape.type() == AwsShape.Type.STRUCTURE && isSecret(name, member)))
            .toList());
  }

  private boolean isSecret(String shape, AwsShape.Member member) {
    String name = shape + "." + member.name();
    return names(secret, name) || (member.secret() && !names(notSecret, name));
  }

  private static boolean names(List<Pattern> members, String name) {
    return members.stream().anyMatch(member -> member.matcher(name).matches());
  }

  private static ReviewedRow refused(boolean reviewed, String why) {
    return plain(reviewed, Risk.DANGEROUS, Optional.of(why));
  }

  private static ReviewedRow plain(boolean reviewed, Risk risk, Optional<String> refused) {
    return new ReviewedRow(
        reviewed,
        refused,
        Optional.empty(),
        risk,
        risk.changes() ? Repeat.ASK : Repeat.SAFE,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        new Inverse.Unknown());
  }
}
