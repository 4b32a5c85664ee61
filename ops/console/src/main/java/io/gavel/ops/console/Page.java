package io.gavel.ops.console;

import com.fasterxml.jackson.annotation.JsonAutoDetect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a view shows, as {@code page.js} draws it. A value is whatever {@link Cell#of} takes. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class Page
{
    private final String title;
    private final int refreshSeconds;
    private final List<Cell> buttons = new ArrayList<>();
    private final List<Banner> banners = new ArrayList<>();
    private final List<Panel> panels = new ArrayList<>();

    private record Banner(Cell.Tone tone, String sentence, List<List<Cell>> lines)
    {
    }

    /** The browser asks for it again so often; never for 0. */
    Page(final String title, final int refreshSeconds)
    {
        this.title = title;
        this.refreshSeconds = refreshSeconds;
    }

    /** Beside the title. */
    Page buttons(final Cell... cells)
    {
        buttons.addAll(List.of(cells));
        return this;
    }

    /** A sentence above all panels, with a line below it for each value. */
    Page banner(final Cell.Tone tone, final String sentence, final List<?> lines)
    {
        banners.add(new Banner(tone, sentence, lines.stream().map(Cell::of).toList()));
        return this;
    }

    Panel panel(final String heading)
    {
        final Panel panel = new Panel(heading);
        panels.add(panel);
        return panel;
    }

    /** Shows what it has of these, from the top: a search, facts, a drawing, a table, a listing, a note. */
    @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
    static final class Panel
    {
        private final String title;
        private final List<Cell> buttons = new ArrayList<>();
        private final Map<String, List<Cell>> facts = new LinkedHashMap<>();
        private final List<List<List<Cell>>> rows = new ArrayList<>();
        private List<Field> search;
        private List<String> columns;
        private String empty = "None.";
        private String listing;
        private String note;
        private String module;
        private Object data;
        private boolean isHalf;

        private Panel(final String title)
        {
            this.title = title;
        }

        /** It takes half the width of a wide screen. */
        Panel half()
        {
            isHalf = true;
            return this;
        }

        Panel buttons(final Cell... cells)
        {
            buttons.addAll(List.of(cells));
            return this;
        }

        /** A form whose fields become the view's parameters. */
        Panel search(final Field... fields)
        {
            search = List.of(fields);
            return this;
        }

        Panel fact(final String label, final Object value)
        {
            facts.put(label, Cell.of(value));
            return this;
        }

        /** A heading that begins with # stands over numbers, an empty one over buttons. */
        Panel columns(final String... headings)
        {
            columns = List.of(headings);
            return this;
        }

        Panel row(final Object... values)
        {
            rows.add(Arrays.stream(values).map(Cell::of).toList());
            return this;
        }

        /** What stands in place of a table without rows. */
        Panel empty(final String sentence)
        {
            empty = sentence;
            return this;
        }

        /** Text in a fixed font, with its lines kept. */
        Panel listing(final String text)
        {
            listing = text;
            return this;
        }

        Panel note(final String text)
        {
            note = text;
            return this;
        }

        /** The script of this name exports {@code draw(element, data)}. The element stays over refreshes. */
        Panel drawing(final String script, final Object json)
        {
            module = script;
            data = json;
            return this;
        }
    }
}
