package dev.tasuki.workflows.interpreter.state;

import static java.util.Collections.unmodifiableList;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.binding.Rebinding;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import dev.tasuki.workflows.interpreter.state.GateMemory.Aside;
import dev.tasuki.workflows.interpreter.state.GateMemory.Covered;
import dev.tasuki.workflows.interpreter.state.GateMemory.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a gate's latest approval request shows. It is collected while the gate is preparing. */
@JsonFields
public final class RequestContents {
  private String ask = "";
  private String risk = "";
  private final List<String> awaited = new ArrayList<>();
  private final List<Part> parts = new ArrayList<>();
  private List<Part> before = List.of();
  private List<Aside> asides = List.of();
  private List<Covered> covered = List.of();
  private final List<BoundPart> bound = new ArrayList<>();

  /** What a worker has found in place of approved files, until the next request shows it. */
  private final List<Rebinding> rebound = new ArrayList<>();

  /** The text of the gate in one line, for sentences that quote it. */
  public String ask() {
    return ask.replace('\n', ' ');
  }

  String askWithLines() {
    return ask;
  }

  public String risk() {
    return risk;
  }

  /** The steps whose previews or bindings are still awaited, and the calls for their targets. */
  public List<String> awaited() {
    return unmodifiableList(awaited);
  }

  /** The steps that the request covers, in order. */
  public List<Part> parts() {
    return unmodifiableList(parts);
  }

  public Optional<Part> part(String path) {
    return parts.stream().filter(p -> p.path().equals(path)).findFirst();
  }

  /** The steps of the last request that had any. They outlast a wait for the premise check. */
  public List<Part> lastParts() {
    return parts.isEmpty() ? before : List.copyOf(parts);
  }

  /** The undo and {@code finally} steps that the request also covers. */
  public List<Aside> cleanups() {
    return asides;
  }

  /** What the request's digest covers. */
  public List<Covered> covered() {
    return covered;
  }

  /** Where the steps go, and the files that they call. */
  public List<BoundPart> bound() {
    return unmodifiableList(bound);
  }

  void clear() {
    parts.clear();
    awaited.clear();
    bound.clear();
  }

  public void keepLastParts(List<Part> last) {
    before = last;
  }

  public void pose(String question) {
    ask = question;
  }

  public void rate(Risk highest) {
    risk = highest.word();
  }

  public void await(String subject) {
    awaited.add(subject);
  }

  public void arrived(String subject) {
    awaited.remove(subject);
  }

  public void add(Part part) {
    parts.add(part);
  }

  public void replace(Part previewed) {
    parts.replaceAll(it -> it.path().equals(previewed.path()) ? previewed : it);
  }

  public void leaveOut(String path) {
    parts.removeIf(it -> it.path().equals(path));
  }

  /** A file that only the script's own Job can read gets the digest that was found there. */
  public void bind(BoundPart read) {
    BoundPart part =
        rebound.stream()
            .filter(it -> it.before().equals(read))
            .map(Rebinding::after)
            .findFirst()
            .orElse(read);
    if (!bound.contains(part)) {
      bound.add(part);
    }
  }

  public void noteOtherFiles(List<Rebinding> found) {
    found.stream().filter(it -> it.before().namesFile()).forEach(rebound::add);
  }

  /** The bindings have arrived in any order, and the digest must not depend on that. */
  public void complete(List<Aside> cleanups) {
    asides = List.copyOf(cleanups);
    bound.sort(Comparator.comparing(BoundPart::toString));
  }

  public void cover(List<Covered> leaves) {
    covered = List.copyOf(leaves);
  }

  void forgetOtherFiles() {
    rebound.clear();
  }
}
