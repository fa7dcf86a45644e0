using System.Text;
using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace MesosMock.Manual;

/// <summary>Lays a page of Markdown out as plain text, as <c>man</c> does.</summary>
internal sealed class PageWriter
{
    /// <summary>The width of text. Blocks of code keep their lines.</summary>
    public const int Columns = 80;

    private const string Step = "    ";
    private const string Gap = "  ";

    private static readonly MarkdownPipeline Pipeline =
        new MarkdownPipelineBuilder().UsePipeTables().Build();

    private readonly StringBuilder _text = new();

    private PageWriter()
    {
    }

    public static string Write(string markdown)
    {
        var writer = new PageWriter();
        foreach (var block in Markdown.Parse(markdown, Pipeline))
        {
            writer.Write(block, Step, Step);
        }

        return writer._text.ToString().TrimEnd() + '\n';
    }

    private static string TextOf(Inline? inline) => inline switch
    {
        LiteralInline literal => literal.Content.ToString(),
        CodeInline code => $"`{code.Content}`",
        LineBreakInline => " ",
        AutolinkInline link => link.Url,
        HtmlEntityInline entity => entity.Transcoded.ToString(),
        HtmlInline html when !html.Tag.StartsWith("<!--", StringComparison.Ordinal) => html.Tag,
        LinkInline { IsImage: true } => "",
        LinkInline link => string.Concat(link.Select(TextOf)) + PlaceOf(link.Url ?? ""),
        ContainerInline container => string.Concat(container.Select(TextOf)),
        _ => "",
    };

    /// <summary>A terminal cannot follow a link, so it is told how to get there.</summary>
    private static string PlaceOf(string url)
    {
        var path = url.Split('#')[0];
        return path.Length == 0 ? ""
            : url.Contains(':', StringComparison.Ordinal) ? $" ({url})"
            : path.EndsWith(".md", StringComparison.Ordinal)
                && Topics.Names.Contains(Topics.NameOf(path))
                ? $" (mesosmock help {Topics.NameOf(path)})"
            : path.EndsWith("config.example.toml", StringComparison.Ordinal)
                ? " (mesosmock config init -)"
            : $" ({path.Replace("../", "", StringComparison.Ordinal)} in the source)";
    }

    private static string TextOf(TableCell cell) =>
        string.Join(' ', cell.OfType<LeafBlock>().Select(block => TextOf(block.Inline))).Trim();

    /// <param name="block">The block.</param>
    /// <param name="first">What stands before its first line.</param>
    /// <param name="indent">What stands before its other lines.</param>
    private void Write(Block block, string first, string indent)
    {
        switch (block)
        {
            case HeadingBlock heading:
                var title = TextOf(heading.Inline).Replace("`", "");
                _ = _text.Append(heading.Level > 2 ? Gap + title : title).Append('\n');
                _ = heading.Level > 2
                    ? _text
                    : _text.Append(heading.Level == 1 ? '=' : '-', title.Length).Append('\n');
                break;
            case ParagraphBlock paragraph when TextOf(paragraph.Inline).Trim() is [_, ..] text:
                Wrap(text, first, indent);
                _ = _text.Append('\n');
                break;
            case CodeBlock code:
                foreach (var line in code.Lines.ToString().TrimEnd().Split('\n'))
                {
                    _ = _text.Append((indent + Step + line).TrimEnd()).Append('\n');
                }

                _ = _text.Append('\n');
                break;
            case Table table:
                WriteTable(table, indent);
                break;
            case ListBlock list:
                WriteList(list, indent);
                break;
            case ContainerBlock container:
                foreach (var (index, child) in container.Index())
                {
                    Write(child, index == 0 ? first : indent, indent);
                }

                break;
        }
    }

    private void WriteList(ListBlock list, string indent)
    {
        foreach (var item in list.OfType<ListItemBlock>())
        {
            var bullet = list.IsOrdered ? $"{item.Order}. " : "- ";
            Write(item, indent + bullet, indent + new string(' ', bullet.Length));
        }
    }

    /// <summary>Writes columns if they fit, and otherwise a paragraph for each row.</summary>
    private void WriteTable(Table table, string indent)
    {
        var rows = table.OfType<TableRow>()
            .Select(row => row.OfType<TableCell>().Select(TextOf).ToArray()).ToArray();
        var widths = Enumerable.Range(0, rows.Max(row => row.Length))
            .Select(i => rows.Max(row => row.ElementAtOrDefault(i)?.Length ?? 0) + Gap.Length)
            .ToArray();
        if (indent.Length + widths.Sum() - Gap.Length <= Columns)
        {
            foreach (var row in rows.Where(row => row.Any(cell => cell.Length > 0)))
            {
                var cells = string.Concat(row.Select((cell, i) => cell.PadRight(widths[i])));
                _ = _text.Append((indent + cells).TrimEnd()).Append('\n');
            }
        }
        else
        {
            Array.ForEach(rows[1..], row => WriteRow(rows[0], row, indent));
        }

        _ = _text.Append('\n');
    }

    private void WriteRow(string[] heads, string[] row, string indent)
    {
        Wrap(row[0], indent, indent + Gap);
        foreach (var (head, cell) in heads.Zip(row).Skip(1).Where(pair => pair.Second.Length > 0))
        {
            var isNamed = heads.Length > 2 && head.Length > 0;
            Wrap(isNamed ? $"{head}: {cell}" : cell, indent + Step, indent + Step);
        }
    }

    private void Wrap(string text, string first, string indent)
    {
        var line = first;
        var isEmpty = true;
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (!isEmpty && line.Length + 1 + word.Length > Columns)
            {
                _ = _text.Append(line).Append('\n');
                (line, isEmpty) = (indent, true);
            }

            (line, isEmpty) = (isEmpty ? line + word : $"{line} {word}", false);
        }

        _ = _text.Append(line.TrimEnd()).Append('\n');
    }
}
