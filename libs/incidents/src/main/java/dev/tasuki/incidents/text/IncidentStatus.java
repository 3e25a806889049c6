package dev.tasuki.incidents.text;

import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentView.Offer;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.model.SuspectedCause;
import dev.tasuki.incidents.text.IncidentText.Section;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the sections of an incident's status text, in the order that a responder who was just
 * paged needs them.
 */
record IncidentStatus(IncidentView view, Instant now, Wording words) {
  private static final int ENDED_RUNS = 5;

  IncidentText text() {
    return new IncidentText(
        headline(),
        List.of(
            state(),
            words.section(
                "incidents.cause",
                words.ifAny("incidents.plain", view.fields().getOrDefault("cause", ""))),
            suspected(),
            handOver(),
            statusUpdates(),
            waiting(),
            runs(),
            words.section("incidents.duties", view.duties().stream().map(words::notification)),
            words.section(
                "incidents.prevention", view.prevention().stream().map(words::actionItem)),
            closing(),
            words.section(
                "incidents.links",
                view.links().entrySet().stream()
                    .map(link -> link.getKey() + ": " + link.getValue()))));
  }

  String headline() {
    return words.headline(
        view.opening().drill(),
        words.text(
            "incidents.headline",
            view.id(),
            view.severity(),
            IncidentWords.phase(view.phase(), words.language()),
            view.opening().title()));
  }

  Section state() {
    IncidentOpening opening = view.opening();
    return words.section(
        "incidents.state",
        Wording.all(
            Stream.of(
                view.commander()
                    .map(it ->
                        words.text(
                            view.unconfirmed()
                                ? "incidents.commander.unconfirmed"
                                : "incidents.commander",
                            it.by(),
                            it.at()))
                    .orElse(words.text("incidents.commander.none"))),
            words.ifAny("incidents.deputy", view.deputy()),
            view.calls().stream()
                .map(
                    call -> words.text("incidents.calling", call.to(), call.since(), call.again())),
            Stream.of(
                words.text(
                    "incidents.detected",
                    view.detected(),
                    IncidentWords.name(view.openedBy(), view.runs(), words.language()))),
            view.severitySince().isAfter(view.opened())
                ? Stream.of(
                    words.text("incidents.severity.since", view.severity(), view.severitySince()))
                : Stream.empty(),
            words.ifAny("incidents.service", opening.service()),
            words.ifAny("incidents.targets", String.join(", ", opening.targets())),
            words.ifAny("incidents.restricted", opening.restrictedTo()),
            view.closed().stream()
                .map(it ->
                    Wording.with(words.text("incidents.closed", it.by(), it.at()), it.text()))));
  }

  Section suspected() {
    return words.section(
        "incidents.suspected",
        SuspectedCause.of(view, words.language()).stream()
            .map(it ->
                words.text(
                    "incidents.suspected.line",
                    words.local(it.text()),
                    words.title(it.run()),
                    it.run().id())));
  }

  Section handOver() {
    return words.section("incidents.hand-over", view.handOver().stream().flatMap(this::offer));
  }

  private Stream<String> offer(Offer offer) {
    return Wording.all(
        Stream.of(words.text("incidents.hand-over." + offer.why(), offer.to(), offer.at())),
        words.ifAny("incidents.hand-over.situation", offer.situation()),
        words.ifAny("incidents.hand-over.hypothesis", offer.hypothesis()),
        words.ifAny("incidents.hand-over.next", offer.next()),
        offer.nextAt().stream().map(at -> words.text("incidents.hand-over.next-at", at)));
  }

  Section statusUpdates() {
    return words.section(
        "incidents.news",
        Wording.all(
            Stream.of(
                view.news()
                    .map(it -> words.text("incidents.news.last", it.text(), it.by(), it.at()))
                    .orElse(words.text("incidents.news.none"))),
            due("incidents.news.next", view.newsDue()),
            due("incidents.news.outside", view.outsideNewsDue())));
  }

  private Stream<String> due(String key, Optional<Instant> due) {
    return due.stream().map(at -> words.text(at.isBefore(now) ? key + ".overdue" : key, at));
  }

  Section waiting() {
    return words.section(
        "incidents.waiting",
        view.runs().stream()
            .flatMap(run ->
                run.waits().stream()
                    .map(asked ->
                        words.text(
                            "incidents.waiting." + asked.kind(),
                            words.title(run),
                            run.titles().in(asked.prompt()),
                            asked.who(),
                            asked.since()))));
  }

  private Section runs() {
    List<IncidentRun> ended = view.runs().stream().filter(run -> !run.open()).toList();
    int earlier = Math.max(0, ended.size() - ENDED_RUNS);
    RepeatedSentences sentences = new RepeatedSentences();
    SuspectedCause.of(view, words.language()).forEach(it -> sentences.without(it.text()));
    return words.section(
        "incidents.runs",
        Wording.all(
            view.runs().stream().filter(IncidentRun::open).map(words::run),
            ended.stream().skip(earlier).map(run -> line(run, sentences)),
            earlier > 0
                ? Stream.of(words.text("incidents.runs.earlier", earlier))
                : Stream.empty()));
  }

  private String line(IncidentRun run, RepeatedSentences sentences) {
    boolean finds = run.onlyLooked() || run.handedOver() || Bookkeeping.is(run);
    return finds
        ? words.run(run, sentences.shortened(run.result().in(words.language()), words))
        : words.run(run);
  }

  /** Open runs and regulatory notifications have sections of their own. */
  Section closing() {
    return words.section(
        "incidents.closing",
        Wording.all(
            view.obstacles().stream()
                .filter(it ->
                    !view.phase().active()
                        || it.cause() == IncidentView.Cause.DEBT
                        || it.cause() == IncidentView.Cause.LEFTOVER)
                .map(it -> IncidentWords.obstacle(it, view.runs()).in(words.language())),
            words.missing(view.missingFields()),
            view.signature().stream()
                .map(it -> words.text("incidents.signed", it.by(), it.at(), it.revision()))));
  }
}
