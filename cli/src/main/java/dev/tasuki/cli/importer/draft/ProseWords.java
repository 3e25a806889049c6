package dev.tasuki.cli.importer.draft;

import java.util.regex.Pattern;

/** English and Japanese patterns that classify the prose around a command. */
public enum ProseWords {
  /** Of a heading: its steps are not for every run. */
  OPTIONAL_SECTION(
      "^\\P{L}*(if|when|in\\scase|option|optional|alternative(ly)?|case)\\b|\\(optional\\)|\\broll(ing)?[-\\s]?back\\b"
          + "|\\b(revert|undo|back-?out)\\b|場合|切り?戻し|ロールバック|任意|元に戻"),
  /** Of a heading after other steps: its commands repeat them, or are for another occasion. */
  APPENDIX(
      "^\\P{L}*(?:troubleshooting|quick\\sreference|cheat\\s?sheet|tl;?dr|appendix|useful\\scommands"
          + "|uninstall|tear\\s?down|トラブルシュ|クイックリファレンス|早見表|付録|アンインストール|(?:有用|便利)なコマンド)"),
  /** Of the head of a table: its rows are steps in order. */
  STEP_COLUMN("(?:^|\\|)\\s*(?:#|no\\.?|steps?|order|手順|項番|番号|順序?|ステップ|作業(?:内容|項目)?)\\s*(?:\\||$)"),
  /** Of a heading: it says what to do, also without a command. */
  WORK_SECTION(
      "\\b(mitigation|remediation|resolution|diagnosis|procedure|steps|fix)\\b|対応|対処|手順|復旧|作業"),
  /** Of a heading: a numbered list in it is no list of steps. */
  BACKGROUND_SECTION(
      "\\b(meaning|impact|references?|causes?|background|overview|contents|history|links|authors?)\\b"
          + "|概要|流れ|影響|参考|原因|目次|背景|履歴"),
  CONDITION("\\b(if|unless|only|otherwise|alternatively|optionally)\\b|場合|なら[、ば]|たら|れば|必要に応じ|または"),
  /** Of a label: a condition so plain that a responder is asked. */
  ONLY_IF(
      "\\b((?<!(?:check|see|verify|determine)\\s)if|unless|in\\scase|optional(ly)?|last\\sresort|(when|as)\\s(needed|necessary))\\b"
          + "|場合|なら[、ば]|ないとき|ければ|あれば|必要(なら|に応じ|時)|最終手段|最後の手段|任意"),
  OPTION(ProseWords.OPTION_WORD + "(?:[0-9０-９]+|(?-i:[A-ZＡ-Ｚ])|[①-⑳])(?![a-z])"),
  FIRST_OPTION(ProseWords.OPTION_WORD + "[1１AＡ①](?![0-9a-z])"),
  INSTEAD(
      "^\\P{L}*(?:(?:or|alternative(?:ly)?|otherwise|else|instead|another\\s(?:way|option))\\b"
          + "|または|又は|もしくは|あるいは|代わりに|代替|別の方法|そうでなければ|それ以外)"),
  BARE_OR("^\\P{L}*(?:or|else|otherwise|または|又は|もしくは|あるいは)\\P{L}*$"),
  /** Matches an "or" between two commands in a sentence. */
  OR("\\bor\\b|または|又は|もしくは|あるいは|^\\s*か[、\\s]*$"),
  /** Of the sentence before a list or a block. */
  ONE_OF(
      "\\b(?:one|either|any)\\sof\\s(?:the\\sfollowing|these)\\b|\\b(?:choose|pick)\\sone\\b"
          + "|\\b(?:two|three|several)\\s(?:options|ways)\\b|いずれか|どちらか|どれか"),
  AFTERWARDS("^\\P{L}*(?:(?:after(?:wards)?|finally|in\\s(?:any|either)\\scase)\\b|最後に|いずれの|どちらの)"),
  /** Of a heading: it is about one failure, or calls itself a procedure. */
  FAILURE(
      "^\\P{L}*(?:runbook|playbook|scenario|issue|problem|alert|incident|symptom|p[0-4]|sev-?[0-4])\\b"
          + "|\\b(?:fail(?:s|ed|ing|ures?)?|errors?|outage|down|unreachable|unavailable|stuck|full|high"
          + "|not|denied|expired|exhaust(?:ed|ion)|crash\\w*|timeouts?|issues|problems)\\b"
          + "|^\\P{L}*(?-i:(?:[A-Z]+[a-z0-9]+){3,})\\s*$"
          + "|(?:障害|インシデント|エラー|失敗|不可|枯渇|不足|超過|遅延|異常|できない|しない)(?:時?の?(?:対応|対処|復旧)(?:手順)?)?"
          + "\\s*(?:[（(].*)?$"),
  PHASE(
      "^\\P{L}*(?:step|phase|stage|prerequisites?|preparation|symptoms?\\s*$|diagnos|triage|investigat"
          + "|mitigat|remediat|resolution|verif|validat|escalat|roll\\s?back|clean\\s?up|overview|references?"
          + "|(?:check|confirm|find|identify|look|fix|restart|scale|shut|delete|remove|recover|retry)\\b"
          + "|手順\\s*[0-9０-９]|ステップ|準備|前提|概要|参考|切り?戻し)"),
  /** Of the text before a block: the block shows what a command prints. */
  OUTPUT(
      "\\b(?:example|sample|expected)\\s(?:output|response|result)|\\boutput\\s(?:is|looks|should|will|like|similar)\\b"
          + "|\\b(?:should|will|may|might)\\s(?:see|get|print|return)\\b[^.]*$|^\\P{L}*(?:output|result|response)\\P{L}*$"
          + "|(?:出力|結果|表示|応答)例|期待(?:される|する)?(?:出力|結果|値)|実行結果|想定(?:出力|結果)"),
  /** Of the text before code in a sentence: it says to run that code. */
  RUN_NEXT("(?:^\\P{L}*|\\b(?:run|running|execute|type|with|using|via|command)\\W*|[:：]\\s*)$"),
  /** Of the text after code in a sentence: it says to run that code. */
  RUN_PREVIOUS("^\\s*(?:コマンド)?(?:を(?:実行|叩|打)|で)"),
  /** Of a heading: it names a part that each step has, and not the step. */
  PART_OF_STEP(
      "^\\P{L}*(?:(?:実行)?コマンド|操作|作業内容|確認(?:項目|事項|内容|方法)?|(?:期待(?:される|する)?|想定|実行)(?:出力|結果)"
          + "|commands?|run|expected\\s(?:output|results?)|checks?|checklist)\\P{L}*$"),
  /** Of a subheading: the section around it is about one failure. */
  PART_OF_FAILURE(
      "symptom|cause|impact|meaning|diagnos|resolution|solution|mitigat|remediat|症状|事象|原因|影響|対処|対応|復旧"),
  /** Of a title: its commands are typed on another machine. */
  ELSEWHERE(
      "\\b(?:ssh|log\\s?in)(?:\\s(?:in|on))?\\s?to\\b|\\bon\\s(?:the|each|every|an?|all)\\s(?:\\w+\\s)?(?:node|host|server|machine|instance|bastion)s?\\b|(?:ノード|サーバー?|ホスト|インスタンス|踏み台)(?:上で|で|にログイン)"),
  SYMPTOMS("symptom|cause|meaning|症状|事象|原因"),
  /** Of a heading: its items are things to look at. */
  CHECKLIST("^\\P{L}*(?:確認(?:項目|事項|内容)|expected\\sresults?)\\P{L}*$"),
  NUMBERED("^\\W*(?:[0-9０-９①-⑳]|(?:step|phase|手順|ステップ)\\s*[0-9０-９])"),
  PROHIBITION("\\b(not|never|don[’']t|avoid)\\b|ないで|しない|禁止|いけ(ない|ません)|なりません|厳禁"),
  ONLY_LOOKS(
      "^\\P{L}*(check|verify|confirm|look|review|note|read|make\\ssure)\\b[^.]*\\.?$|^[^、。]*確認(する|します)?。?$");

  private static final String OPTION_WORD =
      "^\\P{L}*(?:option|method|approach|alternative|plan|solution|way|fix|workaround|remedy|cause|case"
          + "|(?:対処|復旧)?方法|対処法|案|選択肢|パターン|オプション|ケース|原因|対策|対応案|回避策|解決策)\\s*[#(（]?";

  private final Pattern pattern;

  ProseWords(String pattern) {
    this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
  }

  /** Whether a heading names a phase, condition or alternative of a procedure. */
  public static boolean namesPhase(String heading) {
    return PHASE.in(heading) || ONLY_IF.in(heading) || OPTION.in(heading) || INSTEAD.in(heading);
  }

  public boolean in(String text) {
    return pattern.matcher(text).find();
  }
}
