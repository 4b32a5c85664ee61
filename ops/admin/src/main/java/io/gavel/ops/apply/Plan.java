package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.GavelOperator;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.WaitingChanges;
import io.gavel.ops.yaml.Entry;
import io.gavel.ops.yaml.Mistake;
import io.gavel.venue.Feature;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** What makes a venue match a {@link MarketFile}. Making a plan checks the whole file, and changes nothing. */
public final class Plan
{
    /** Commands or queries that are under way at a time: half of what the SDK queues. */
    static final int WINDOW = 512;

    /** Whether it adds participants for whom a full venue has no reserve. */
    boolean addsMembers;
    // Participants who get their first LEI or required term.
    long newTerms;
    long newLimits;
    /** A sandbox has no real money. So it gets no band, limit or control that its file does not ask for. */
    boolean isSandbox;

    private final MarketFile file;
    private final Passwords passwords;
    private final Map<Stage, List<Step>> steps = new EnumMap<>(Stage.class);
    private final List<String> mistakes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, Entry> seen = new HashMap<>();
    private final WaitingChanges proposed = new WaitingChanges();
    private int behaviour;
    private int done;

    /** Checks an entry, and adds its steps. An {@link IllegalArgumentException} says what is wrong. */
    interface Check
    {
        void of(Entry entry) throws InterruptedException;
    }

    private Plan(final MarketFile file, final Passwords passwords)
    {
        this.file = file;
        this.passwords = passwords;
    }

    /**
     * Compares a file with a venue.
     *
     * @param secrets the directory of new passwords.
     */
    public static Plan of(final MarketFile file, final GavelClient client, final Path secrets)
        throws InterruptedException
    {
        return new Plan(file, new Passwords(secrets)).compareWith(client);
    }

    /** The same for a sandbox. Every new participant and FIX session gets one password, which no file keeps. */
    public static Plan withPassword(final MarketFile file, final GavelClient client, final String password)
        throws InterruptedException
    {
        final Plan plan = new Plan(file, new Passwords(password));
        plan.isSandbox = true;
        return plan.compareWith(client);
    }

    private Plan compareWith(final GavelClient client) throws InterruptedException
    {
        behaviour = client.behaviourVersion();
        for (final Part part : Part.allOf(client))
        {
            part.plan(this);
        }
        return this;
    }

    boolean has(final Feature feature)
    {
        return feature.isIn(behaviour);
    }

    MarketFile file()
    {
        return file;
    }

    Passwords passwords()
    {
        return passwords;
    }

    /** The participants in a section's names, so that the venue can be asked for many at a time. */
    List<String> owners(final Section section) throws InterruptedException
    {
        final List<String> names = new ArrayList<>();
        final int earlier = mistakes.size();
        checkEach(section, entry -> names.add(Accounts.ownerOf(entry.text("name"))));
        // The section's own check finds these again, in the order of the file.
        mistakes.subList(earlier, mistakes.size()).clear();
        return names;
    }

    void checkEach(final Section section, final Check check) throws InterruptedException
    {
        for (final Entry entry : file.entries(section))
        {
            check(entry, each ->
            {
                section.required.forEach(each::required);
                check.of(each);
            });
        }
    }

    void check(final Entry entry, final Check check) throws InterruptedException
    {
        try
        {
            check.of(entry);
        }
        catch (final IllegalArgumentException e)
        {
            mistakes.add((e instanceof Mistake ? e : entry.mistake(null, e.getMessage())).getMessage());
        }
    }

    /** Refuses what the venue has not activated, before anything is changed. */
    void require(final Feature feature, final Entry entry, final String what)
    {
        if (!has(feature))
        {
            throw entry.mistake(null,
                what + " needs behaviour " + feature.behaviour() + ": run ./gavel activate " + feature.behaviour());
        }
    }

    /** Refuses a second entry about one thing. */
    void once(final Entry entry, final String thing)
    {
        final Entry first = seen.putIfAbsent(thing, entry);
        if (first != null)
        {
            throw entry.mistake(null, thing + " is in " + first.where(null) + " too");
        }
    }

    /** Whether {@link #once} has had this thing. */
    boolean mentions(final String thing)
    {
        return seen.containsKey(thing);
    }

    Step add(final Stage stage, final Entry entry, final String sentence, final Step.Action action)
    {
        final Step step = new Step(entry.where(null), sentence, action);
        steps.computeIfAbsent(stage, first -> new ArrayList<>()).add(step);
        return step;
    }

    /** Tells of something that stays as it is, although a reader of the file might expect otherwise. */
    void note(final String what, final List<String> names)
    {
        if (!names.isEmpty())
        {
            notes.add(what + ": " + String.join(", ", names.subList(0, Math.min(5, names.size()))) +
                (names.size() > 5 ? " and " + (names.size() - 5) + " more" : ""));
        }
    }

    /** Tells, among the notes, of a danger that a change brings. */
    void warn(final String sentence)
    {
        notes.add(sentence);
    }

    /** Notes what the venue has and a list of the file leaves out. Each name is as {@link #once} got it. */
    void noteOthers(final Section section, final String kind, final Iterable<String> names)
    {
        final List<String> others = new ArrayList<>();
        names.forEach(others::add);
        others.removeIf(name -> file.entries(section).isEmpty() || seen.containsKey(kind + " " + name));
        note(section.key + (section == Section.FUNDING ? " terms" : "") + " that the file leaves out stay", others);
    }

    List<String> mistakes()
    {
        return mistakes;
    }

    List<String> notes()
    {
        return notes;
    }

    Map<Stage, List<Step>> steps()
    {
        return steps;
    }

    int size()
    {
        return steps.values().stream().mapToInt(List::size).sum();
    }

    /** Such as {@code 3 changes}. */
    public String summary()
    {
        return size() + (size() == 1 ? " change" : " changes");
    }

    /** @throws Mistake the first that the file has, if it has one. */
    void refuseMistakes()
    {
        if (!mistakes.isEmpty())
        {
            throw new Mistake(mistakes.get(0) + "; nothing was changed" +
                (mistakes.size() == 1 ? "" : ", as there are " + mistakes.size() + " mistakes"));
        }
    }

    /**
     * Makes the changes, with many commands under way at a time.
     *
     * @throws Mistake        where the file has one, before anything is changed.
     * @throws CommandFailure where the venue refuses a change, or keeps some for a second person. Those that were
     *                        sent by then stay.
     */
    public void run(final GavelOperator operator) throws IOException, InterruptedException
    {
        refuseMistakes();
        passwords.write();
        for (final Map.Entry<Stage, List<Step>> stage : steps.entrySet())
        {
            final int doneBefore = done;
            run(new ArrayDeque<>(stage.getValue()), operator);
            if (stage.getKey().isNeededLater() && done - doneBefore < stage.getValue().size())
            {
                break;
            }
        }
        proposed.requireNone("Of " + summary() + " " + done + " are made");
    }

    private void run(final Queue<Step> waiting, final GavelOperator operator) throws InterruptedException
    {
        final Deque<Step> sent = new ArrayDeque<>();
        while (!waiting.isEmpty() || !sent.isEmpty())
        {
            final boolean sends = !waiting.isEmpty() && sent.size() < WINDOW;
            final Step step = sends ? waiting.remove() : sent.remove();
            try
            {
                if (sends)
                {
                    step.begin(operator);
                    sent.add(step);
                }
                else if (step.finish(proposed))
                {
                    done++;
                }
            }
            catch (final IOException | UncheckedIOException | CommandFailure | GavelException |
                IllegalArgumentException e)
            {
                throw new CommandFailure(step.where + ": could not " + step.sentence + ": " + Errors.describe(e) +
                    ". Of " + summary() + " " + done + " are made" +
                    (sent.isEmpty() ? "" : ", and up to " + sent.size() + " more") +
                    ": apply the file again for the rest", e);
            }
        }
    }
}
