package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.MaskedFile;
import dev.tasuki.activities.git.NewTree;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.TreeEdits;
import dev.tasuki.activities.git.YamlValue;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Finds where in the repository to write a new value. An edit is made only if exactly one location
 * matches.
 */
record EditPlan(FaultyFields fault, RepositoryCopy copy) {
  private static final int MOST_FILES = 2_000;
  private static final int LISTED = 4;

  private record Place(String file, YamlValue value) {
    Text shown() {
      return Text.literal(OutsideText.line(file, 200) + ":" + value.line());
    }
  }

  GitFinding of(GitSource source, String base, RevCommit head) throws IOException {
    if (fault.fields().size() != 1 || fault.fields().getFirst().wanted().isEmpty()) {
      return GitFinding.nothing(Text.of("trace.no-commit", fault.object()));
    }
    FaultyFields.Field field = fault.fields().getFirst();
    List<Place> candidates = places(source, head, field);
    List<Place> faulty =
        candidates.stream()
            .filter(one -> FieldMatch.isSame(one.value().value(), field.faulty()))
            .toList();
    List<Place> named =
        faulty.stream().filter(one -> FieldMatch.namesObject(fault, one.value())).toList();
    List<Place> found =
        named.size() == 1 && faulty.stream().noneMatch(one -> fault.describedBy(one.value()))
            ? named
            : faulty;
    if (found.size() > 1) {
      return GitFinding.nothing(Text.of("trace.several-places", field.dotted(), shown(found)));
    }
    if (found.isEmpty()) {
      List<Place> own = candidates.stream().filter(one -> fault.describedBy(one.value())).toList();
      return own.size() == 1
          ? new GitFinding(
              GitFinding.Way.CORRECTED,
              Text.EMPTY,
              Text.of(
                  "trace.other-in-git",
                  masked(head, own.getFirst()).shown(own.getFirst().value()),
                  shown(own)),
              TraceFault.GitFix.NONE,
              Optional.empty())
          : GitFinding.nothing(Text.of("trace.no-place", field.dotted(), fault.object()));
    }
    return edit(source, base, head, found.getFirst(), field.wanted());
  }

  private GitFinding edit(GitSource source, String base, RevCommit head, Place place, String wanted)
      throws IOException {
    YamlValue old = place.value();
    // Flux builds a chart anew only when its version changes, unless it is told otherwise.
    boolean needsVersion =
        source.deployer().kind().equals(Controller.HELM_RELEASE)
            && !source
                .deployer()
                .object()
                .at("/spec/chart/spec/reconcileStrategy")
                .asText()
                .equals("Revision");
    if (needsVersion || !masked(head, place).isPlain(old)) {
      return GitFinding.nothing(
          needsVersion
              ? Text.of("trace.needs-version", place.shown())
              : Text.of("trace.by-hand", place.shown()));
    }
    if (new TreeEdits(copy).set(head, place.file(), old.address(), old.value(), wanted)
        instanceof NewTree.Stuck stuck) {
      return GitFinding.nothing(stuck.why());
    }
    return new GitFinding(
        GitFinding.Way.FIX,
        Text.EMPTY,
        Text.of("trace.stands-at", old.value(), place.shown()),
        new TraceFault.GitFix(
            copy.declared().name(), base, "", place.file(), old.address(), old.value(), wanted),
        Optional.empty());
  }

  /** The field itself, and settings with a name like its own. */
  private List<Place> places(GitSource source, RevCommit head, FaultyFields.Field field)
      throws IOException {
    SourceFiles files = new SourceFiles(source, copy, head);
    List<Place> places = new ArrayList<>();
    for (String file :
        copy.files(head).stream()
            .filter(one -> files.has(one) && SourceFiles.isYaml(one))
            .limit(MOST_FILES)
            .toList()) {
      for (YamlValue value : YamlValues.of(copy.text(head.getTree(), file).orElse(""))) {
        if (FieldMatch.isField(fault, field, value)
            || (fault.mayBeSetBy(value, source) && FieldMatch.hasLikeName(field, value))) {
          places.add(new Place(file, value));
        }
      }
    }
    return places;
  }

  private static Text shown(List<Place> places) {
    return Text.join(", ", ShortList.ofTexts(places.stream().map(Place::shown).toList(), LISTED));
  }

  private MaskedFile masked(RevCommit head, Place place) throws IOException {
    return MaskedFile.read(copy, head.getTree(), place.file());
  }
}
