package dev.tasuki.activities.gitops.edit;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.Splices;
import dev.tasuki.activities.gitops.compare.Branch;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedDifference;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.render.NotRendered;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tries edits of one branch, and renders each, until some fields have the wanted values. */
public final class SmallestEdit {
  private static final int MOST_TRIES = 120;
  private static final int TRIED_ALONE = 6;

  /** A commit with more pieces has probably reformatted its files. */
  private static final int FEW_PIECES = 12;

  private static final int MOST_INNERMOST = 16;

  private final RenderedApplication application;
  private final RenderedState head;
  private final Branch branch;
  private final Map<ObjectField, String> wanted;
  private final Map<Set<Piece>, Optional<RenderedState>> tried = new HashMap<>();

  /** What was rendered before the fault, while earlier lines are being tried. */
  private Optional<UnchangedValues> unchanged = Optional.empty();

  private Optional<RenderedObjects> earlier = Optional.empty();

  /**
   * An edit that renders the wanted values.
   *
   * @param side the other fields that it changes
   */
  public record Found(
      Branch branch, List<Piece> pieces, RenderedState after, List<ObjectField> side) {
    public Found {
      pieces = Piece.sorted(pieces);
      side = List.copyOf(side);
    }

    private boolean isOneLine() {
      return pieces.size() == 1 && pieces.getFirst().removed().lines().count() <= 1;
    }

    /**
     * Whether its other fields may come only from lines that it takes along, as in a block that has
     * been indented anew, and not from the faulty value or block itself.
     */
    public boolean takesOthersAlong(int wanted) {
      boolean fewLines =
          pieces.size() <= 2 * wanted
              && pieces.stream()
                  .allMatch(one ->
                      one.removed().lines().count() <= 1
                          && one.text().orElse("").lines().count() <= 1);
      return !side.isEmpty()
          && !fewLines
          && !pieces.stream().allMatch(one -> one.removed().isEmpty())
          && !pieces.stream().allMatch(one -> one.text().orElse("").isEmpty());
    }

    public List<String> files() {
      return pieces.stream().map(Piece::file).distinct().toList();
    }
  }

  /** A wanted value is empty if the field has to be absent. */
  public SmallestEdit(
      RenderedApplication application,
      RenderedState head,
      Branch branch,
      Map<ObjectField, String> wanted) {
    this.application = application;
    this.head = head;
    this.branch = branch;
    this.wanted = new LinkedHashMap<>(wanted);
  }

  /**
   * Takes back as little of the faulty commits as it can. Where their lines are gone, it writes the
   * earlier values over the bad ones or removes added fields, and last it takes back lines of later
   * commits too.
   */
  public Optional<Found> restoring(Undoing undoing, RenderedObjects good) throws NotRendered {
    earlier = Optional.of(good);
    unchanged = Optional.of(undoing.unchanged());
    boolean plain = wanted.keySet().stream().allMatch(good::isPlain);
    List<Piece> pieces = undoing.ofCommits();
    if (plain
        && pieces.size() > FEW_PIECES
        && likely(pieces).map(List::of).noneMatch(this::works)) {
      Optional<Found> written = writing().filter(found -> found.side().isEmpty());
      if (written.isPresent()) {
        return written;
      }
    }
    Optional<Found> undone = undoing(pieces);
    // One changed line that also feeds other fields cannot be made any smaller.
    if (undone.isPresent() && (undone.get().side().isEmpty() || undone.get().isOneLine())) {
      return undone;
    }
    Optional<Found> written = plain ? writing() : Optional.empty();
    Optional<Found> best =
        Stream.of(undone, written)
            .flatMap(Optional::stream)
            .min(Comparator.comparingInt(found -> found.side().size()));
    if (best.isPresent()) {
      return best;
    }
    Optional<Found> removed = removing(undoing.all().stream().map(Piece::file).distinct().toList());
    return removed.isPresent() ? removed : undoing(undoing.all());
  }

  /**
   * Removes the blocks that make fields which have to be absent, if that changes no other field.
   */
  private Optional<Found> removing(List<String> files) throws NotRendered {
    List<Piece> chosen = new ArrayList<>();
    for (ObjectField field : wanted.keySet()) {
      if (wanted.values().stream().allMatch(String::isEmpty) && !gives(chosen, field)) {
        RemovableBlocks.of(field, head, branch, files).stream()
            .filter(one -> chosen.stream().noneMatch(one::overlaps))
            .filter(one -> gives(plus(chosen, List.of(one)), field))
            .filter(one -> render(plus(chosen, List.of(one))).filter(this::isSound).isPresent())
            .findFirst()
            .ifPresent(chosen::add);
      }
    }
    return works(chosen)
        ? Optional.of(found(chosen)).filter(found -> found.side().isEmpty())
        : Optional.empty();
  }

  /** Writes each wanted value at the place that makes its field. */
  public Optional<Found> writing() throws NotRendered {
    List<Piece> chosen = new ArrayList<>();
    for (Map.Entry<ObjectField, String> goal : wanted.entrySet()) {
      ObjectField field = goal.getKey();
      if (gives(chosen, field)) {
        continue;
      }
      Optional<Piece> place =
          new Substitutions(field, head.manifests().value(field), goal.getValue())
              .in(head, branch).stream()
                  .filter(one -> chosen.stream().noneMatch(one::touches))
                  .filter(one -> unchanged.filter(values -> values.isAt(one)).isEmpty())
                  .filter(one -> gives(plus(chosen, List.of(one)), field))
                  .findFirst();
      if (place.isEmpty()) {
        return Optional.empty();
      }
      chosen.add(place.get());
    }
    return works(chosen) ? Optional.of(found(chosen)) : Optional.empty();
  }

  /** The same edit with more pieces, if it still renders the wanted values. */
  public Optional<Found> with(Found edit, Piece more) throws NotRendered {
    List<Piece> all = plus(edit.pieces(), List.of(more));
    return render(all).filter(this::hasAll).isPresent()
        ? Optional.of(found(all))
        : Optional.empty();
  }

  /** Whether these files in place of the head's would render the wanted values. */
  public boolean isFixedBy(SourceTree tree) {
    return application.ifValid(head.state().with(branch, tree)).filter(this::hasAll).isPresent();
  }

  private Optional<Found> undoing(List<Piece> candidates) throws NotRendered {
    Optional<List<Piece>> start =
        Stream.concat(likely(candidates).map(List::of), Stream.of(candidates))
            .filter(this::works)
            .findFirst();
    if (start.isEmpty()) {
      return Optional.empty();
    }
    Found found = found(refined(needed(List.of(), start.get()), false));
    if (!found.side().isEmpty()) {
      Found finer = found(refined(found.pieces(), true));
      found = finer.side().size() < found.side().size() ? finer : found;
    }
    List<Piece> tidy = plus(found.pieces(), leftOver(found, candidates));
    return Optional.of(
        works(tidy) && found(tidy).side().equals(found.side()) ? found(tidy) : found);
  }

  /** The pieces that take a present value away or bring a wanted one back, the shortest first. */
  private Stream<Piece> likely(List<Piece> candidates) {
    return candidates.stream()
        .filter(piece -> wanted.keySet().stream().anyMatch(field -> concerns(piece, field)))
        .sorted(
            Comparator.comparingInt(
                piece -> piece.removed().length() + piece.text().orElse("").length()))
        .limit(TRIED_ALONE);
  }

  private boolean concerns(Piece piece, ObjectField field) {
    String present = head.manifests().value(field);
    String good = wanted.getOrDefault(field, "");
    return !new Substitutions(field, present, good).in(piece.file(), piece.removed()).isEmpty()
        || (piece.removed().isEmpty()
            && !new Substitutions(field, good, present)
                .in(piece.file(), piece.text().orElse(""))
                .isEmpty());
  }

  /** Those of the candidates that the kept pieces cannot do without, found by halving. */
  private List<Piece> needed(List<Piece> kept, List<Piece> candidates) {
    if (candidates.size() == 1) {
      return candidates;
    }
    List<Piece> first = candidates.subList(0, candidates.size() / 2);
    List<Piece> second = candidates.subList(first.size(), candidates.size());
    for (List<Piece> half : List.of(first, second)) {
      if (works(plus(kept, half))) {
        return needed(kept, half);
      }
    }
    List<Piece> ofFirst = needed(plus(kept, second), first);
    return plus(ofFirst, needed(plus(kept, ofFirst), second));
  }

  /** Replaces each piece by some of its parts, where not all of them are needed. */
  private List<Piece> refined(List<Piece> pieces, boolean alsoWhole) {
    List<Piece> done = new ArrayList<>();
    for (int i = 0; i < pieces.size(); i++) {
      done.addAll(
          refined(plus(done, pieces.subList(i + 1, pieces.size())), pieces.get(i), alsoWhole));
    }
    return done;
  }

  private List<Piece> refined(List<Piece> kept, Piece piece, boolean alsoWhole) {
    if (piece.parts().isEmpty()
        || (piece.whole() && !alsoWhole)
        || !Splices.holdsSettings(head.state().tree(branch), piece.file())) {
      return List.of(piece);
    }
    if (!works(plus(kept, piece.parts()))) {
      return alsoWhole ? innermost(kept, piece) : List.of(piece);
    }
    List<Piece> some = needed(kept, piece.parts());
    List<Piece> finer = new ArrayList<>();
    for (int i = 0; i < some.size(); i++) {
      List<Piece> others = plus(plus(kept, finer), some.subList(i + 1, some.size()));
      finer.addAll(refined(others, some.get(i), alsoWhole));
    }
    boolean allNeeded =
        piece.parts().stream().allMatch(part -> part.isInert() || finer.contains(part));
    return allNeeded ? List.of(piece) : finer;
  }

  /** A key that has lost all its lines is null, with which Helm drops the chart's default too. */
  private List<Piece> innermost(List<Piece> kept, Piece block) {
    List<ObjectField> open = wanted.keySet().stream().filter(one -> !gives(kept, one)).toList();
    List<Piece> lines =
        block
            .innermost()
            .limit(MOST_INNERMOST)
            .filter(line -> open.stream().anyMatch(one -> gives(plus(kept, List.of(line)), one)))
            .toList();
    return works(plus(kept, lines)) ? lines : List.of(block);
  }

  /**
   * What the faulty commits added or removed only for the sake of the undone lines: a comment or a
   * condition beside them, and a file that they name.
   */
  private static List<Piece> leftOver(Found found, List<Piece> candidates) {
    List<Piece> taken = new ArrayList<>(found.pieces());
    for (int before = 0; before < taken.size(); ) {
      before = taken.size();
      for (Piece piece : candidates) {
        String name = piece.file().substring(piece.file().lastIndexOf('/') + 1);
        boolean belongs =
            piece.text().isEmpty()
                ? taken.stream().noneMatch(piece::touches)
                    && taken.stream().anyMatch(one -> one.removed().contains(name))
                : piece.isInert() && taken.stream().anyMatch(piece::touches);
        if (belongs && !taken.contains(piece) && !isRefinedIn(piece, taken)) {
          taken.add(piece);
        }
      }
    }
    return taken.subList(found.pieces().size(), taken.size());
  }

  private static boolean isRefinedIn(Piece piece, List<Piece> taken) {
    return piece.parts().stream()
        .anyMatch(part -> taken.contains(part) || isRefinedIn(part, taken));
  }

  private Found found(List<Piece> pieces) throws NotRendered {
    RenderedState after = render(pieces).orElseThrow();
    List<ObjectField> side =
        RenderedDifference.of(application, head, after, wanted.keySet()).fields().stream()
            .filter(field -> wanted.keySet().stream().noneMatch(field::isSame))
            .toList();
    return new Found(branch, pieces, after, side);
  }

  private boolean works(List<Piece> pieces) {
    return !pieces.isEmpty()
        && keepsOtherValues(pieces)
        && render(pieces).filter(this::hasAll).filter(this::isSound).isPresent();
  }

  private boolean keepsOtherValues(List<Piece> pieces) {
    return unchanged.stream()
        .allMatch(values ->
            values.areIn(
                Piece.applied(pieces, head.state().tree(branch)),
                pieces.stream().map(Piece::file).distinct().toList()));
  }

  /** Old lines among newly indented ones may be valid YAML that has lost or invented fields. */
  private boolean isSound(RenderedState rendering) {
    return earlier.isEmpty()
        || head.manifests().differing(rendering.manifests()).stream()
            .filter(field -> wanted.keySet().stream().noneMatch(field::isSame))
            .allMatch(field ->
                Stream.of(head.manifests(), earlier.get())
                    .anyMatch(one -> one.holds(field) == rendering.manifests().holds(field)));
  }

  private boolean gives(List<Piece> pieces, ObjectField field) {
    return render(pieces).filter(rendering -> has(rendering, field)).isPresent();
  }

  private boolean hasAll(RenderedState rendering) {
    return wanted.keySet().stream().allMatch(field -> has(rendering, field));
  }

  private boolean has(RenderedState rendering, ObjectField field) {
    return rendering.manifests().has(field)
        && field
            .digest(rendering.manifests().value(field))
            .equals(field.digest(wanted.getOrDefault(field, "")));
  }

  private Optional<RenderedState> render(List<Piece> pieces) {
    Set<Piece> key = Set.copyOf(pieces);
    if (tried.size() >= MOST_TRIES && !tried.containsKey(key)) {
      throw new TooManyTries();
    }
    SourceTree tree = head.state().tree(branch);
    return tried.computeIfAbsent(
        key, _ -> application.ifValid(head.state().with(branch, Piece.applied(pieces, tree))));
  }

  private static List<Piece> plus(List<Piece> some, List<Piece> more) {
    return Stream.concat(some.stream(), more.stream()).toList();
  }

  /** The search was given up, so no edit is known to be the smallest. */
  public static final class TooManyTries extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
