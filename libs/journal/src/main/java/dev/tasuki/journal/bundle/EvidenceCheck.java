package dev.tasuki.journal.bundle;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.tasuki.journal.chain.IncidentTrail;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.SignedHead;
import dev.tasuki.journal.chain.StoredEntry;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * What a bundle proves by itself.
 *
 * @param run the id of its run, or of its incident
 * @param whole whether it holds one run, from its start to its end; or an incident's log without a
 *     gap up to its closing, and each of its runs whole
 * @param runs that had this id, or those of the incident, each judged by itself
 * @param head the pin of its last segment, which {@code audit verify} finds in the journal
 * @param keys that signed the journal
 * @param starterKeys that signed starts and decisions
 * @param flaws none if it is intact
 */
public record EvidenceCheck(
    String run,
    int entries,
    boolean whole,
    List<BundledRun> runs,
    String head,
    List<String> keys,
    List<String> starterKeys,
    @JsonSerialize(contentUsing = ToStringSerializer.class) List<Text> flaws) {
  /**
   * Checks every part.
   *
   * @param trusted public keys of the journal; without any, the keys that signed are only named
   * @throws RunbookException {@code JOURNAL_DAMAGED} if it cannot be read
   */
  public static EvidenceCheck of(EvidenceBundle bundle, Collection<String> trusted) {
    List<SignedHead> heads = heads(bundle);
    List<String> lines = bundle.lines(EvidenceBundle.ENTRIES);
    if (heads.isEmpty() || lines.isEmpty()) {
      throw new RunbookException(
          RunbookError.JOURNAL_DAMAGED,
          missing(heads.isEmpty() ? EvidenceBundle.HEADS : EvidenceBundle.ENTRIES));
    }
    List<StoredEntry> entries = lines.stream().map(StoredEntry::read).toList();
    Optional<BundledIncident> incident =
        bundle.lines(EvidenceBundle.INCIDENT).stream()
            .findFirst()
            .map(id -> new BundledIncident(JournalEntry.line(id), entries));
    String run =
        incident
            .map(BundledIncident::id)
            .orElseGet(() -> SignedHead.rootOf(entries.getFirst().entry().run()));
    List<String> keys =
        heads.stream().map(one -> JournalEntry.line(one.head().key())).distinct().toList();
    List<Text> flaws = new ArrayList<>();
    Optional<SignedHead> before = Optional.empty();
    for (SignedHead head : heads) {
      flaws.addAll(head.flaws(before, trusted.isEmpty() ? keys : trusted));
      before = Optional.of(head);
    }
    List<String> ofRuns = incident.map(BundledIncident::runs).orElse(List.of(run));
    Set<String> tags = ofRuns.stream().map(SignedHead::tagOf).collect(Collectors.toSet());
    // No tag marks the entries of an incident; the numbers in its log show what is missing.
    Set<String> own =
        IntStream.range(0, lines.size())
            .filter(at -> incident.isPresent() && IncidentTrail.isOf(run, entries.get(at).entry()))
            .mapToObj(at -> Json.digestOfText(lines.get(at)))
            .collect(Collectors.toSet());
    List<String> signed =
        heads.stream()
            .flatMap(one -> one.head().entries().stream())
            .filter(item -> tags.contains(item.run()) || own.contains(item.digest()))
            .map(SignedHead.Item::digest)
            .toList();
    if (!signed.equals(lines.stream().map(Json::digestOfText).toList())) {
      flaws.add(Text.of("evidence.entries-differ", signed.size()));
    }
    checkFiles(bundle, run, entries, flaws);
    List<String> starterKeys = starterKeys(entries, flaws);
    List<BundledRun> runs =
        ofRuns.stream().flatMap(id -> BundledRun.among(id, entries).stream()).toList();
    return new EvidenceCheck(
        run,
        entries.size(),
        incident
            .map(BundledIncident::whole)
            .orElseGet(() -> runs.size() == 1 && runs.getFirst().whole()),
        runs,
        heads.getLast().pin(),
        keys,
        starterKeys,
        flaws);
  }

  private static List<SignedHead> heads(EvidenceBundle bundle) {
    try {
      return bundle.lines(EvidenceBundle.HEADS).stream()
          .gather(Gatherers.windowFixed(2))
          .map(two -> SignedHead.read(two.getFirst(), two.getLast()))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new RunbookException(RunbookError.JOURNAL_DAMAGED, missing(EvidenceBundle.HEADS), e);
    }
  }

  private static void checkFiles(
      EvidenceBundle bundle, String run, List<StoredEntry> entries, List<Text> flaws) {
    Map<String, String> wanted = new TreeMap<>();
    EvidenceBundle.files(entries).forEach(digest -> wanted.put(JournalNames.file(digest), digest));
    Map<String, byte[]> released = EvidencePage.all(run, entries, EvidencePage.Layout.RELEASED);
    boolean earlier =
        released.entrySet().stream()
            .anyMatch(page -> Arrays.equals(page.getValue(), bundle.parts().get(page.getKey())));
    (earlier ? released : EvidencePage.all(run, entries, EvidencePage.Layout.WITH_OBJECTS))
        .forEach((name, page) -> wanted.put(name, PayloadStore.digestOf(page)));
    Map<String, byte[]> rest = new TreeMap<>(bundle.parts());
    wanted.forEach((name, digest) -> {
      byte[] found = rest.remove(name);
      if (found == null || !PayloadStore.digestOf(found).equals(digest)) {
        flaws.add(missing(name));
      }
    });
    rest.keySet()
        .removeAll(Set.of(EvidenceBundle.HEADS, EvidenceBundle.ENTRIES, EvidenceBundle.INCIDENT));
    rest.keySet().forEach(name -> flaws.add(EvidenceBundle.foreign(name)));
  }

  private static List<String> starterKeys(List<StoredEntry> entries, List<Text> flaws) {
    Set<String> keys = new TreeSet<>();
    for (StoredEntry one : entries) {
      try {
        SignedEntries.verifiedKey(one.entry()).map(JournalEntry::line).ifPresent(keys::add);
      } catch (RunbookException | IllegalArgumentException e) {
        flaws.add(Text.of("evidence.bad-starter-signature", one.number()));
      }
    }
    return List.copyOf(keys);
  }

  private static Text missing(String name) {
    return Text.of("evidence.file-changed", name);
  }
}
