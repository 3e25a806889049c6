package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.YamlValues;
import dev.tasuki.activities.gitops.compare.FieldHistory;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.edit.SmallestEdit;
import dev.tasuki.activities.gitops.updaters.BadRelease;
import dev.tasuki.activities.gitops.updaters.EditedLine;
import dev.tasuki.activities.gitops.updaters.Updaters;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.RevCommit;

/** The versions of images and charts that a fix takes back, and that a program may bring again. */
final class BadVersions {
  private static final int MOST_EXCLUSIONS = 10;

  private BadVersions() {}

  private record Versions(String name, List<String> bad, String good) {}

  static Updaters.Found updaters(
      RenderedApplication application, Blame blame, RenderedState head, SmallestEdit.Found edit) {
    SourceTree tree = head.state().tree(edit.branch());
    List<Versions> charts = ofCharts(tree, edit);
    List<Exclusion> exclusions = new ArrayList<>();
    List<Text> notes = new ArrayList<>();
    for (Versions versions : charts.isEmpty() ? ofImages(blame) : charts) {
      Updaters.Found found =
          Updaters.find(
              new BadRelease(
                  versions.name(),
                  versions.bad(),
                  versions.good(),
                  edit.pieces().stream()
                      .map(piece -> new EditedLine(piece.file(), piece.line(tree)))
                      .toList(),
                  authors(blame),
                  application.chain().stream().map(Controller::object).toList()),
              tree,
              edit.branch().repository().declared()::allows,
              kind -> application.context().controllers().allBeside(application.nearest(), kind));
      if (exclusions.size() + found.exclusions().size() <= MOST_EXCLUSIONS
          && !found.note().isEmpty()) {
        exclusions.addAll(found.exclusions());
        notes.add(found.note());
      }
    }
    return new Updaters.Found(exclusions, Text.join(" ", notes));
  }

  private static List<Versions> ofImages(Blame blame) {
    List<Versions> all = new ArrayList<>();
    blame
        .wanted()
        .forEach((field, good) -> {
          String name = nameOf(good);
          List<String> bad =
              blame.badValues(field).stream()
                  .filter(image -> nameOf(image).equals(name) && !image.equals(name))
                  .map(image -> image.substring(name.length() + 1))
                  .toList();
          if (field.path().getLast().equals("image") && !bad.isEmpty()) {
            all.add(
                new Versions(
                    name, bad, good.substring(Math.min(good.length(), name.length() + 1))));
          }
        });
    return all.stream().distinct().toList();
  }

  private static String nameOf(String image) {
    return image.replaceFirst("(:[^:/@]*)?(@.*)?$", "");
  }

  /** A chart's version stands beside its name, or in a dependency of that name. */
  private static List<Versions> ofCharts(SourceTree tree, SmallestEdit.Found edit) {
    List<Versions> all = new ArrayList<>();
    for (String file : edit.files()) {
      Map<String, String> now = values(tree, file);
      values(edit.after().state().tree(edit.branch()), file)
          .forEach((address, good) -> {
            String parent = address.replaceFirst("\\.(version|targetRevision)$", "");
            String name =
                parent.startsWith("dependencies.")
                    ? parent.substring("dependencies.".length())
                    : now.getOrDefault(parent + ".chart", "");
            String bad = now.getOrDefault(address, good);
            if (!parent.equals(address) && !name.isEmpty() && !bad.equals(good)) {
              all.add(new Versions(name, List.of(bad), good));
            }
          });
    }
    return all;
  }

  private static Map<String, String> values(SourceTree tree, String file) {
    Map<String, String> values = new LinkedHashMap<>();
    YamlValues.of(tree.text(file).orElse(""))
        .forEach(one -> values.put(one.address(), one.value()));
    return values;
  }

  private static List<String> authors(Blame blame) {
    List<String> authors = new ArrayList<>();
    for (RevCommit commit :
        Stream.concat(
                blame.changes().stream().map(FieldHistory.Change::commit), blame.merged().stream())
            .toList()) {
      for (PersonIdent person : List.of(commit.getAuthorIdent(), commit.getCommitterIdent())) {
        authors.add(person.getName() + " <" + person.getEmailAddress() + ">");
      }
      authors.addAll(commit.getFooterLines("Co-authored-by"));
      authors.add(commit.getShortMessage());
    }
    return authors;
  }
}
