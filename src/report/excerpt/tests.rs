use super::*;

/// Returns the excerpt for a single mark, and the marked text in it.
fn show_mark(text: &str, range: Range<usize>, width: usize) -> (String, String) {
    let marks = [ExcerptMark { range: markable_range(text, range), label_width: 0, growth: 0 }];
    let SourceExcerpt { source, ranges, .. } =
        SourceExcerpt::new(&LineIndex::new(text), &[], &marks, width);
    let marked = source[ranges[0].clone()].to_owned();
    (source, marked)
}

#[test]
fn short_lines_are_not_truncated() {
    let text = "a = 1\r\nb = 2\r\nc = 3\r\n";
    assert_eq!(show_mark(text, 7..8, 40), ("b = 2".into(), "b".into()));
    assert_eq!(show_mark(text, 11..15, 40), ("b = 2\nc = 3".into(), "2\nc".into()));
}

#[test]
fn line_break_is_underlined_at_the_end_of_its_line() {
    assert_eq!(show_mark("a\r\nb\n", 1..3, 40), ("a".into(), String::new()));
    assert_eq!(show_mark("a\r\nb\n", 0..3, 40), ("a".into(), "a".into()));
}

#[test]
fn end_of_file_is_a_separate_line() {
    assert_eq!(show_mark("a\n", 2..2, 40), (" ".into(), String::new()));
    assert_eq!(show_mark("", 0..0, 40), (" ".into(), String::new()));
    assert_eq!(show_mark("a", 9..12, 40), ("a".into(), String::new()));
}

#[test]
fn long_line_is_truncated_on_both_sides() {
    let text = format!("{}needle{}", "x".repeat(1000), "y".repeat(1000));
    let (source, marked) = show_mark(&text, 1000..1006, 20);
    assert_eq!((source.as_str(), marked.as_str()), ("…xxxxxxxxneedleyyyy…", "needle"));
}

#[test]
fn line_is_only_truncated_at_the_start_if_the_mark_is_out_of_view() {
    let text = format!("a = needle{}", "y".repeat(1000));
    let shown = |label_width| {
        let marks = [ExcerptMark { range: 4..10, label_width, growth: 0 }];
        SourceExcerpt::new(&LineIndex::new(&text), &[], &marks, 20).source
    };
    assert_eq!(shown(0), "a = needleyyyyyyyyy…");
    assert_eq!(shown(10), "a = needleyyyyyyyyy…");

    let indented = |width| format!("{}needle{}", "x".repeat(width), "y".repeat(1000));
    assert_eq!(show_mark(&indented(12), 12..18, 20).0, "xxxxxxxxxxxxneedley…");
    assert_eq!(show_mark(&indented(16), 16..22, 20).0, "…xxxxxxxxneedleyyyy…");
}

#[test]
fn long_span_is_truncated() {
    let text = "x".repeat(1000);
    let (source, marked) = show_mark(&text, 100..900, 20);
    assert_eq!(source, format!("…{}…", "x".repeat(18)));
    assert_eq!(marked, format!("{}…", "x".repeat(10)));
    let (source, marked) = show_mark(&text, 0..1000, 20);
    assert_eq!(source, format!("{}…", "x".repeat(19)));
    assert_eq!(marked, source);
}

#[test]
fn long_span_leaves_space_for_its_label() {
    let text = "x".repeat(1000);
    let marks = [ExcerptMark { range: 100..900, label_width: 6, growth: 0 }];
    let SourceExcerpt { source, ranges, .. } =
        SourceExcerpt::new(&LineIndex::new(&text), &[], &marks, 20);
    assert_eq!(source.chars().count() + 6, 20);
    assert_eq!(ranges[0].end, source.len());
}

#[test]
fn spans_outside_the_window_are_at_the_ellipses() {
    let text = "x".repeat(1000);
    let marks =
        [500..510, 3..5, 990..1000].map(|range| ExcerptMark { range, label_width: 0, growth: 0 });
    let SourceExcerpt { source, ranges, .. } =
        SourceExcerpt::new(&LineIndex::new(&text), &[], &marks, 30);
    assert!(source.starts_with('…') && source.ends_with('…'));
    assert_eq!(&source[ranges[1].clone()], "…");
    assert_eq!(ranges[1].start, 0);
    assert_eq!(&source[ranges[2].clone()], "…");
    assert_eq!(ranges[2].end, source.len());
}

#[test]
fn line_leaves_space_for_inserted_text() {
    let text = format!("{}\n{}\n", "x".repeat(38), "y".repeat(38));
    let mark = |growth| {
        [
            ExcerptMark { range: 10..12, label_width: 0, growth },
            ExcerptMark { range: 40..41, label_width: 0, growth: 0 },
        ]
    };
    let lines = |growth| SourceExcerpt::new(&LineIndex::new(&text), &[], &mark(growth), 40).source;
    assert_eq!(lines(2), text.trim_end());
    assert_eq!(lines(3), format!("{}…\n{}", "x".repeat(36), "y".repeat(38)));
}

#[test]
fn width_of_wide_characters_is_counted() {
    let text = "漢".repeat(100);
    let (source, _) = show_mark(&text, 150..153, 21);
    assert_eq!(source, format!("…{}…", "漢".repeat(9)));
}

#[test]
fn truncation_keeps_combining_characters() {
    let text = "e\u{301}".repeat(100);
    let (source, _) = show_mark(&text, 150..153, 20);
    assert!(source.starts_with("…e\u{301}") && source.ends_with("e\u{301}…"), "{source}");
}

#[test]
fn byte_order_mark_is_only_shown_if_underlined() {
    let text = "\u{feff}a = 1\n";
    assert_eq!(show_mark(text, 3..4, 40), ("a = 1".into(), "a".into()));
    assert_eq!(show_mark(text, 0..3, 40), ("<U+FEFF>a = 1".into(), "<U+FEFF>".into()));
}

#[test]
fn span_of_many_lines_is_reduced_to_the_first() {
    let text = "a\n".repeat(1000);
    assert_eq!(show_mark(&text, 2..1990, 40), ("a".into(), "a".into()));
}
