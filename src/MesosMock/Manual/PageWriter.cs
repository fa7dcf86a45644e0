using System.Text;
using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace MesosMock.Manual;

/// <summary>Lays a page of Markdown out as plain text, as <c>man</c> does.</summary>
internal sealed class PageWriter
{
    /// <summary>The column at which manual text wraps. Code blocks are not wrapped.</summary>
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
            writer.WriteBlock(block, firstIndent: Step, indent: Step);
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
        LinkInline { IsImage: true } image => $"Picture: {string.Concat(image.Select(TextOf))}",
        LinkInline link => string.Concat(link.Select(TextOf)) + PlaceOf(link.Url ?? ""),
        ContainerInline container => string.Concat(container.Select(TextOf)),
        _ => "",
    };

    /// <summary>Describes a link's target in words, since a terminal cannot follow links.</summary>
    private static string PlaceOf(string url)
    {
        var path = url.Split('#')[0];
        if (path.Length == 0)
        {
            return "";
        }

        var hasScheme = url.Contains(':', StringComparison.Ordinal);
        if (hasScheme)
        {
            return $" ({url})";
        }

        if (path == "docs/README.md")
        {
            return " (mesosmock help)";
        }

        var topic = Topics.NameOf(path);
        if (path.EndsWith(".md", StringComparison.Ordinal) && Topics.Names.Contains(topic))
        {
            return $" (mesosmock help {topic})";
        }

        if (path.EndsWith("config.example.toml", StringComparison.Ordinal))
        {
            return " (mesosmock config init -)";
        }

        // A link to a contributors' page stays within docs; every other one climbs to the root.
        var file = path.Replace("../", "", StringComparison.Ordinal);
        var folder = file.StartsWith("contributing/", StringComparison.Ordinal) ? "docs/" : "";
        return $" ({folder}{file} in the source)";
    }

    private static string TextOfCell(TableCell cell) =>
        string.Join(' ', cell.OfType<LeafBlock>().Select(block => TextOf(block.Inline))).Trim();

    /// <param name="block">The block.</param>
    /// <param name="firstIndent">The prefix of the block's first line.</param>
    /// <param name="indent">The prefix of the block's other lines.</param>
    private void WriteBlock(Block block, string firstIndent, string indent)
    {
        switch (block)
        {
            case HeadingBlock heading:
                WriteHeading(heading);
                break;
            case ParagraphBlock paragraph:
                WriteParagraph(paragraph, firstIndent, indent);
                break;
            case CodeBlock code:
                foreach (var line in code.Lines.ToString().TrimEnd().Split('\n'))
                {
                    _text.Append((indent + Step + line).TrimEnd()).Append('\n');
                }

                _text.Append('\n');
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
                    WriteBlock(child, index == 0 ? firstIndent : indent, indent);
                }

                break;
        }
    }

    private void WriteHeading(HeadingBlock heading)
    {
        var title = TextOf(heading.Inline).Replace("`", "");
        if (heading.Level > 2)
        {
            _text.Append(Gap).Append(title).Append('\n');
            return;
        }

        var underline = heading.Level == 1 ? '=' : '-';
        _text.Append(title).Append('\n');
        _text.Append(underline, title.Length).Append('\n');
    }

    private void WriteParagraph(ParagraphBlock paragraph, string firstIndent, string indent)
    {
        var text = TextOf(paragraph.Inline).Trim();
        if (text.Length > 0)
        {
            Wrap(text, firstIndent, indent);
            _text.Append('\n');
        }
    }

    private void WriteList(ListBlock list, string indent)
    {
        foreach (var item in list.OfType<ListItemBlock>())
        {
            var bullet = list.IsOrdered ? $"{item.Order}. " : "- ";
            WriteBlock(item, indent + bullet, indent + new string(' ', bullet.Length));
        }
    }

    /// <summary>Writes a Markdown table as columns if they fit, and otherwise as a paragraph for
    /// each row.</summary>
    private void WriteTable(Table table, string indent)
    {
        var rows = table.OfType<TableRow>().Select(CellsOf).ToArray();
        var columnCount = rows.Max(row => row.Length);
        var widths = Enumerable.Range(0, columnCount)
            .Select(column => WidthOf(rows, column) + Gap.Length)
            .ToArray();
        var tableWidth = widths.Sum() - Gap.Length;
        if (indent.Length + tableWidth <= Columns)
        {
            foreach (var row in rows.Where(HasText))
            {
                var cells = string.Concat(row.Select((cell, i) => cell.PadRight(widths[i])));
                _text.Append((indent + cells).TrimEnd()).Append('\n');
            }
        }
        else
        {
            foreach (var row in rows.Skip(1))
            {
                WriteRow(heads: rows[0], row, indent);
            }
        }

        _text.Append('\n');
    }

    private static string[] CellsOf(TableRow row) =>
        [.. row.OfType<TableCell>().Select(TextOfCell)];

    private static int WidthOf(string[][] rows, int column) =>
        rows.Max(row => column < row.Length ? row[column].Length : 0);

    private static bool HasText(string[] row) => row.Any(cell => cell.Length > 0);

    private void WriteRow(string[] heads, string[] row, string indent)
    {
        Wrap(row[0], indent, indent + Gap);
        foreach (var (head, cell) in heads.Zip(row).Skip(1))
        {
            if (cell.Length > 0)
            {
                var isNamed = heads.Length > 2 && head.Length > 0;
                var text = isNamed ? $"{head}: {cell}" : cell;
                Wrap(text, indent + Step, indent + Step);
            }
        }
    }

    private void Wrap(string text, string firstIndent, string indent)
    {
        var line = firstIndent;
        var isEmpty = true;
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (isEmpty)
            {
                line += word;
                isEmpty = false;
            }
            else if (line.Length + 1 + word.Length > Columns)
            {
                _text.Append(line).Append('\n');
                line = indent + word;
            }
            else
            {
                line += $" {word}";
            }
        }

        _text.Append(line.TrimEnd()).Append('\n');
    }
}
