package io.gavel.ops.apply;

import io.gavel.client.DirectoryDesk;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Participant;
import io.gavel.client.ParticipantTerms;
import io.gavel.client.StaffLogon;
import io.gavel.engine.capacity.Reserve;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.action.TermsChanges;
import io.gavel.ops.apply.Step.Id;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.Role;
import io.gavel.venue.OrderParties.Term;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Participants: who may log on, and as what. It asks the venue only for those who are named. */
final class People implements Part
{
    private static final Set<Role> ROLES = EnumSet.complementOf(EnumSet.of(Role.NULL_VAL));
    private static final ParticipantTerms NO_TERMS = new ParticipantTerms(-1, "", "", Set.of());

    private final int ownId;
    private final DirectoryDesk directory;
    private final Set<String> askedNames = new HashSet<>();
    // As the venue has them.
    private final Map<Integer, String> namesById = new TreeMap<>();
    private final Map<String, ParticipantTerms> termsByName = new HashMap<>();
    // As the plan will leave them.
    private final Map<String, Person> people = new HashMap<>();
    private final Map<String, String> namesByLowerCase = new HashMap<>();
    private int lastExportedId;

    /** {@code of} is whose orders a drop copy reader reads, and null for any other role. */
    private record Person(Id id, Role role, String of, boolean isDisabled)
    {
    }

    People(final GavelClient client)
    {
        ownId = client.participantId();
        directory = client.directory();
        // This refuses a sender who is not of the staff.
        name(ownId);
        Pages.all(directory::terms).forEach(each -> termsByName.put(each.name(), each));
    }

    /** Those of the venue that were asked for so far. */
    Set<Integer> knownIds()
    {
        return namesById.keySet();
    }

    void learn(final Participant each)
    {
        if (namesById.putIfAbsent(each.participantId(), each.name()) == null)
        {
            people.putIfAbsent(each.name(),
                new Person(Id.of(each.participantId()), each.role(), nameOfRead(each), each.isDisabled()));
            namesByLowerCase.put(each.name().toLowerCase(Locale.ROOT), each.name());
        }
    }

    private String nameOfRead(final Participant reader)
    {
        return reader.ofParticipantId() < 0 ? null : name(reader.ofParticipantId());
    }

    /** False for one who has signed up after an export with customers has listed them. */
    boolean isExported(final int participantId)
    {
        return participantId <= lastExportedId;
    }

    /** Learns of those who have these names, in whatever case. They come first among all with that prefix. */
    void ask(final List<String> names)
    {
        final List<String> unknown =
            names.stream().filter(name -> !people.containsKey(name) && askedNames.add(name)).toList();
        Part.askEach(unknown, name -> directory.participants(name, DirectoryPage.NO_CURSOR)
            .thenApply(page -> page.rows().stream().filter(each -> each.name().equalsIgnoreCase(name)).toList()))
            .forEach(alike -> alike.forEach(this::learn));
    }

    private Person find(final String name)
    {
        ask(List.of(name));
        return people.get(name);
    }

    /** The id of a participant whom the venue has already. */
    Optional<Integer> idOf(final String name)
    {
        return Optional.ofNullable(find(name)).filter(each -> !each.id.isNew()).map(each -> (int)each.id.known());
    }

    String name(final int participantId)
    {
        if (!namesById.containsKey(participantId))
        {
            VenueOptions.join(directory.participant(participantId)).ifPresent(this::learn);
        }
        if (!namesById.containsKey(participantId))
        {
            throw new IllegalStateException("participant " + participantId + " is not known: it is new, and you may " +
                "try again, or a FIX session of another venue names it, or a restore has lost it");
        }
        return namesById.get(participantId);
    }

    /** The participant that a key of an entry means. */
    Id named(final Entry entry, final String key, final String name)
    {
        if (find(name) == null)
        {
            throw entry.mistake(key, "there is no participant " + name + ": add it to participants");
        }
        return people.get(name).id;
    }

    Role role(final String name)
    {
        return people.get(name).role;
    }

    boolean is(final String name, final Role role)
    {
        return find(name) != null && role(name) == role;
    }

    /** How many operators will have logons of their own once the plan has run. */
    long personalOperators(final List<StaffLogon> logons)
    {
        ask(logons.stream().map(StaffLogon::name).toList());
        final Set<String> shared = new HashSet<>(Set.of(StaffLogons.COURIER));
        logons.stream().filter(each -> !ProposalChanges.isPersonal(each)).forEach(each -> shared.add(each.name()));
        return people.entrySet().stream().filter(each -> !shared.contains(each.getKey()))
            .filter(each -> each.getValue().role == Role.OPERATOR && !each.getValue().isDisabled).count();
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        ask(plan.owners(Section.PARTICIPANTS));
        // A drop copy reader may stand before the participant whose orders it reads.
        final List<Entry> entries = new ArrayList<>();
        plan.checkEach(Section.PARTICIPANTS, entry ->
        {
            final String name =
                entry.matching("name", "[A-Za-z0-9._-]{1,32}", "1 to 32 of A-Z, a-z, 0-9, '.', '_' and '-'");
            plan.once(entry, "participant " + name);
            if (find(name) == null)
            {
                add(plan, entry, name);
            }
            entries.add(entry);
        });
        for (final Entry entry : entries)
        {
            plan.check(entry, each -> change(plan, each, each.text("name")));
            plan.check(entry, each -> changeTerms(plan, each, each.text("name")));
        }
    }

    private void add(final Plan plan, final Entry entry, final String name)
    {
        final String alike = namesByLowerCase.putIfAbsent(name.toLowerCase(Locale.ROOT), name);
        if (alike != null)
        {
            throw entry.mistake("name", name + " differs from the participant " + alike + " only by case");
        }
        final Role wanted = entry.choice("role", ROLES, Role.TRADER);
        final Person of = wanted == Role.DROP_COPY_READER ? find(entry.required("of")) : null;
        final Role role = wanted == Role.DROP_COPY_READER && of == null ? Role.MARKET_DATA_READER : wanted;
        final Id ofId = of == null ? null : of.id;
        final String password = plan.passwords().of(name + ".password");
        plan.addsMembers |= !Reserve.runsVenue(role);
        final Step step = plan.add(Stage.PARTICIPANTS, entry,
            "add participant " + name + " as " + role + ", with " + plan.passwords().origin(name + ".password"),
            operator -> operator.addParticipant(name, password.toCharArray(), role, idOrNone(ofId)));
        people.put(name, new Person(Id.of(step), role, of == null ? null : entry.text("of"), false));
    }

    private void change(final Plan plan, final Entry entry, final String name)
    {
        final Person now = people.get(name);
        final Role role = entry.choice("role", ROLES, now.role);
        final boolean isReader = role == Role.DROP_COPY_READER;
        final String of = entry.text("of", isReader ? now.of : null);
        if (isReader == (of == null))
        {
            throw entry.mistake("of", "a DROP_COPY_READER, and no other role, names by of whose orders it reads");
        }
        final Id ofId = isReader ? named(entry, "of", of) : null;
        final Person next = new Person(now.id, role, of, entry.flag("disabled", now.isDisabled));
        // So the venue keeps an operator, and the plan its sender.
        if (now.id.known() == ownId && !next.equals(now))
        {
            throw entry.mistake(null, name + " applies this file, and can't change itself: let another operator do it");
        }
        people.put(name, next);
        if (role != now.role || !Objects.equals(of, now.of))
        {
            plan.add(Stage.ROLES, entry, "make " + name + " " + role + (isReader ? " of " + of : "") +
                (now.id.isNew() ? "" : ", which ends its sessions and revokes its API keys"),
                operator -> operator.setRole((int)now.id.get(), role, idOrNone(ofId)));
        }
        if (next.isDisabled != now.isDisabled)
        {
            plan.add(Stage.ROLES, entry, next.isDisabled ?
                "disable " + name + ", which cancels its orders and revokes its API keys" : "enable " + name,
                operator -> next.isDisabled ?
                    operator.disableParticipant((int)now.id.get()) : operator.enableParticipant((int)now.id.get()));
        }
    }

    private void changeTerms(final Plan plan, final Entry entry, final String name)
    {
        final Id id = people.get(name).id;
        final ParticipantTerms now = termsByName.getOrDefault(name, NO_TERMS);
        final String lei = entry.parse("lei", TermsChanges::parseLei, TermsChanges.LEI_FORM, now.lei());
        final List<String> words = entry.texts("requiredTerms");
        final Set<Term> terms = words == null ? now.requiredTerms() :
            words.isEmpty() ? Set.of() : TermsChanges.parseTerms(String.join(" ", words));
        if (now == NO_TERMS && !(lei.isEmpty() && terms.isEmpty()))
        {
            plan.newTerms++;
        }
        if (!lei.equals(now.lei()))
        {
            plan.add(Stage.PARTICIPANT_TERMS, entry,
                lei.isEmpty() ? "remove the LEI of " + name : "give " + name + " the LEI " + lei,
                operator -> operator.setLei((int)id.get(), lei));
        }
        if (!terms.equals(now.requiredTerms()))
        {
            plan.add(Stage.PARTICIPANT_TERMS, entry,
                "set the required terms of " + name + ": " + TermsChanges.words(terms),
                operator -> operator.requireTerms((int)id.get(), terms));
        }
    }

    private Object[] row(final String name, final Role role, final String of, final boolean isDisabled)
    {
        final ParticipantTerms terms = termsByName.getOrDefault(name, NO_TERMS);
        return new Object[]{name, role, of, isDisabled, terms.lei().isEmpty() ? null : terms.lei(),
            terms.requiredTerms().isEmpty() ? null : TermsChanges.words(terms.requiredTerms())};
    }

    static int idOrNone(final Id participant) throws InterruptedException
    {
        return participant == null ? GavelOperator.NO_PARTICIPANT : (int)participant.get();
    }

    @Override
    public void export(final Export export)
    {
        if (export.hasCustomers())
        {
            export.addLater(Section.PARTICIPANTS, () -> Pages.<Participant>all(directory::participants).map(each ->
            {
                lastExportedId = each.participantId();
                return row(each.name(), each.role(), nameOfRead(each), each.isDisabled());
            }));
            return;
        }
        Pages.all(directory::members).forEach(this::learn);
        ask(List.copyOf(termsByName.keySet()));
        for (final String name : namesById.values())
        {
            final Person each = people.get(name);
            export.add(Section.PARTICIPANTS, row(name, each.role, each.of, each.isDisabled));
        }
    }
}
