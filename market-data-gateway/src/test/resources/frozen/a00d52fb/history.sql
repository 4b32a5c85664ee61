--
-- PostgreSQL database dump
--

\restrict gRGfb1k4GEDFPpOfWEznmRHORr1Ro6FJmfcVekHaQOF9ia8cBdrWOXhFWjs5hhE

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

--
-- Name: candle; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL,
    volume_carry bigint DEFAULT 0 NOT NULL,
    notional_high_carry bigint DEFAULT 0 NOT NULL
)
PARTITION BY RANGE (seconds, "time");


SET default_table_access_method = heap;

--
-- Name: candle_20261231; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle_20261231 (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL,
    volume_carry bigint DEFAULT NULL NOT NULL,
    notional_high_carry bigint DEFAULT NULL NOT NULL
);


--
-- Name: candle_day; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle_day (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL,
    volume_carry bigint DEFAULT 0 NOT NULL,
    notional_high_carry bigint DEFAULT 0 NOT NULL
);


--
-- Name: corporate_action; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.corporate_action (
    begin_seq bigint NOT NULL,
    end_seq bigint NOT NULL,
    action_id bigint NOT NULL,
    type integer NOT NULL,
    new_shares integer NOT NULL,
    old_shares integer NOT NULL,
    cash_amount bigint NOT NULL,
    cash_decimals integer NOT NULL,
    cash_asset_id integer NOT NULL,
    asset text NOT NULL,
    time_ns bigint DEFAULT 0 NOT NULL,
    asset_id integer DEFAULT 0 NOT NULL,
    new_asset text DEFAULT ''::text NOT NULL
);


--
-- Name: day_roll; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.day_roll (
    event_seq bigint NOT NULL,
    second integer NOT NULL,
    zone text NOT NULL
);


--
-- Name: format_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.format_version (
    store text NOT NULL,
    version integer NOT NULL,
    steps integer NOT NULL
);


--
-- Name: reached; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reached (
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL
);


--
-- Name: reached_epoch; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reached_epoch (
    venue_id bigint NOT NULL,
    epoch integer NOT NULL
);


--
-- Name: trade; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade (
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    time_ns bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    aggressor integer NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL,
    date integer NOT NULL,
    lots_carry bigint DEFAULT 0 NOT NULL
)
PARTITION BY RANGE (time_ns);


--
-- Name: trade_20261231; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_20261231 (
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    time_ns bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    aggressor integer NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL,
    date integer NOT NULL,
    lots_carry bigint DEFAULT NULL NOT NULL
);


--
-- Name: trade_before; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_before (
    after_seq bigint NOT NULL,
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL
);


--
-- Name: trade_kept; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_kept (
    is_new integer NOT NULL,
    complete_ns bigint NOT NULL,
    cut_date bigint NOT NULL
);


--
-- Name: trade_mark; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_mark (
    second bigint NOT NULL,
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL,
    venue_id bigint NOT NULL,
    epoch integer NOT NULL,
    match_id bigint NOT NULL
);


--
-- Name: trade_split; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_split (
    instrument_id integer NOT NULL,
    event_seq bigint NOT NULL,
    match_id bigint NOT NULL,
    minute_time bigint NOT NULL,
    day_time bigint NOT NULL,
    day_trades bigint NOT NULL,
    new_shares integer NOT NULL,
    old_shares integer NOT NULL
);


--
-- Name: trading_day; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trading_day (
    instrument_id integer NOT NULL,
    date integer NOT NULL,
    told integer NOT NULL,
    over integer NOT NULL,
    first_match_id bigint NOT NULL
);


--
-- Name: candle_20261231; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle ATTACH PARTITION public.candle_20261231 FOR VALUES FROM (60, '1798675200') TO (60, '1799280000');


--
-- Name: candle_day; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle ATTACH PARTITION public.candle_day FOR VALUES FROM (86400, MINVALUE) TO (86400, MAXVALUE);


--
-- Name: trade_20261231; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade ATTACH PARTITION public.trade_20261231 FOR VALUES FROM ('1798675200000000000') TO ('1799280000000000000');


--
-- Data for Name: candle_20261231; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.candle_20261231 VALUES (1, 60, 1798945860, 20821, 1, 9950, 10000, 9950, 10000, 11, 0, 109650, 2, 0, 0);
INSERT INTO public.candle_20261231 VALUES (2, 60, 1798945860, 20821, 4, 600000, 600000, 600000, 600000, 100, 0, 60000000, 1, 0, 0);
INSERT INTO public.candle_20261231 VALUES (2, 60, 1798945920, 20821, 410000005, 595000, 595000, 595000, 595000, 3, 0, 1785000, 1, 0, 0);


--
-- Data for Name: candle_day; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.candle_day VALUES (1, 86400, 1798934400, 20821, 1, 9950, 10000, 9950, 10000, 11, 0, 109650, 2, 0, 0);
INSERT INTO public.candle_day VALUES (2, 86400, 1798934400, 20821, 4, 600000, 600000, 595000, 595000, 103, 0, 61785000, 2, 0, 0);


--
-- Data for Name: corporate_action; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.corporate_action VALUES (66, 74, 1, 1, 3, 2, 60, 0, 1, 'AAPL', 1798945899438798119, 3, '');
INSERT INTO public.corporate_action VALUES (77, 83, 2, 2, 1, 1, 25, 2, 1, 'AAPL', 1798945899576836783, 3, '');
INSERT INTO public.corporate_action VALUES (86, 90, 3, 3, 1, 1, 0, 0, 0, 'AAPL', 1798945899664961705, 3, 'APEX');


--
-- Data for Name: day_roll; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: format_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.format_version VALUES ('history', 1, 8);


--
-- Data for Name: reached; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reached VALUES (220, 16032, 1798945984840809846);


--
-- Data for Name: reached_epoch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reached_epoch VALUES (1798945885529, 41);


--
-- Data for Name: trade_20261231; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_20261231 VALUES (1, 3, 1798945899146894034, 10000, 4, 1, 0, 0, 20821, 0);
INSERT INTO public.trade_20261231 VALUES (1, 1, 1798945898694587698, 10000, 10, 1, 1, 0, 20821, 0);
INSERT INTO public.trade_20261231 VALUES (1, 2, 1798945898982614142, 9950, 7, 1, 0, 1, 20821, 0);
INSERT INTO public.trade_20261231 VALUES (2, 4, 1798945900614079627, 600000, 100, 1, 0, 0, 20821, 0);
INSERT INTO public.trade_20261231 VALUES (2, 410000005, 1798945933226557863, 595000, 3, 1, 0, 0, 20821, 0);


--
-- Data for Name: trade_before; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_before VALUES (36, 1, 1, 10000, 10, 0, 0);
INSERT INTO public.trade_before VALUES (58, 1, 2, 10000, 10, 0, 0);


--
-- Data for Name: trade_kept; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_kept VALUES (1, 0, 0);


--
-- Data for Name: trade_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_mark VALUES (1798945886, 34, 2112, 1798945886397513057, 1798945885529, 0, 0);
INSERT INTO public.trade_mark VALUES (1798945898, 36, 2240, 1798945898554897266, 1798945885529, 0, 0);
INSERT INTO public.trade_mark VALUES (1798945899, 64, 3776, 1798945899354987702, 1798945885529, 0, 3);
INSERT INTO public.trade_mark VALUES (1798945900, 119, 6304, 1798945900614079627, 1798945885529, 0, 4);
INSERT INTO public.trade_mark VALUES (1798945925, 120, 6720, 1798945925574770068, 1798945885529, 41, 4);
INSERT INTO public.trade_mark VALUES (1798945926, 121, 6784, 1798945926553040505, 1798945885529, 41, 4);
INSERT INTO public.trade_mark VALUES (1798945932, 123, 6880, 1798945932944611713, 1798945885529, 41, 4);
INSERT INTO public.trade_mark VALUES (1798945933, 129, 7168, 1798945933226557863, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945934, 130, 7424, 1798945934012219973, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945935, 132, 7584, 1798945935127143759, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945936, 134, 7776, 1798945936234587945, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945937, 136, 7968, 1798945937338911933, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945938, 138, 8160, 1798945938444137314, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945939, 140, 8352, 1798945939548407039, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945940, 142, 8544, 1798945940654062211, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945941, 144, 8736, 1798945941758902883, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945942, 146, 8928, 1798945942869930599, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945943, 148, 9120, 1798945943973078460, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945945, 150, 9312, 1798945945080903844, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945946, 152, 9504, 1798945946184264512, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945947, 154, 9696, 1798945947290020006, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945948, 156, 9888, 1798945948393577986, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945949, 158, 10080, 1798945949498692401, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945950, 160, 10272, 1798945950603930346, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945951, 162, 10464, 1798945951707554445, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945952, 164, 10656, 1798945952810955822, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945953, 166, 10848, 1798945953913550971, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945955, 168, 11040, 1798945955017277706, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945956, 170, 11232, 1798945956123606903, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945957, 172, 11424, 1798945957228043691, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945958, 174, 11616, 1798945958330744597, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945959, 176, 11808, 1798945959434161886, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945960, 178, 12000, 1798945960541001322, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945961, 180, 12192, 1798945961644269606, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945962, 182, 12384, 1798945962748524525, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945963, 184, 12576, 1798945963852151639, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945964, 186, 12768, 1798945964957554353, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945966, 188, 12960, 1798945966061247224, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945967, 190, 13152, 1798945967164611772, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945968, 192, 13344, 1798945968268182085, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945969, 194, 13536, 1798945969371958138, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945970, 196, 13728, 1798945970479972863, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945971, 198, 13920, 1798945971583846207, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945972, 200, 14112, 1798945972688175132, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945973, 202, 14304, 1798945973795666289, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945974, 204, 14496, 1798945974899133589, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945976, 206, 14688, 1798945976003505571, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945977, 208, 14880, 1798945977106821298, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945978, 210, 15072, 1798945978211784801, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945979, 212, 15264, 1798945979315255023, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945980, 214, 15456, 1798945980417963250, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945981, 216, 15648, 1798945981521760255, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945982, 218, 15840, 1798945982626389684, 1798945885529, 41, 410000005);
INSERT INTO public.trade_mark VALUES (1798945984, 220, 16032, 1798945984840809846, 1798945885529, 41, 410000005);


--
-- Data for Name: trade_split; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_split VALUES (1, 68, 3, 1798945860, 1798934400, 2, 3, 2);


--
-- Data for Name: trading_day; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trading_day VALUES (1, 20821, 0, 0, 1);
INSERT INTO public.trading_day VALUES (2, 20821, 0, 0, 4);


--
-- Name: candle candle_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle
    ADD CONSTRAINT candle_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: candle_20261231 candle_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle_20261231
    ADD CONSTRAINT candle_20261231_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: candle_day candle_day_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle_day
    ADD CONSTRAINT candle_day_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: corporate_action corporate_action_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corporate_action
    ADD CONSTRAINT corporate_action_pkey PRIMARY KEY (begin_seq);


--
-- Name: day_roll day_roll_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.day_roll
    ADD CONSTRAINT day_roll_pkey PRIMARY KEY (event_seq);


--
-- Name: format_version format_version_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.format_version
    ADD CONSTRAINT format_version_pkey PRIMARY KEY (store);


--
-- Name: trade trade_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade
    ADD CONSTRAINT trade_pkey PRIMARY KEY (instrument_id, match_id, time_ns);


--
-- Name: trade_20261231 trade_20261231_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_20261231
    ADD CONSTRAINT trade_20261231_pkey PRIMARY KEY (instrument_id, match_id, time_ns);


--
-- Name: trade_before trade_before_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_before
    ADD CONSTRAINT trade_before_pkey PRIMARY KEY (after_seq, instrument_id, match_id);


--
-- Name: trade_mark trade_mark_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_mark
    ADD CONSTRAINT trade_mark_pkey PRIMARY KEY (second);


--
-- Name: trade_split trade_split_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_split
    ADD CONSTRAINT trade_split_pkey PRIMARY KEY (instrument_id, event_seq);


--
-- Name: trading_day trading_day_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trading_day
    ADD CONSTRAINT trading_day_pkey PRIMARY KEY (instrument_id);


--
-- Name: corporate_action_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX corporate_action_id ON public.corporate_action USING btree (action_id);


--
-- Name: trade_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX trade_time ON ONLY public.trade USING brin (time_ns);


--
-- Name: trade_20261231_time_ns_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX trade_20261231_time_ns_idx ON public.trade_20261231 USING brin (time_ns);


--
-- Name: candle_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.candle_pkey ATTACH PARTITION public.candle_20261231_pkey;


--
-- Name: candle_day_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.candle_pkey ATTACH PARTITION public.candle_day_pkey;


--
-- Name: trade_20261231_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.trade_pkey ATTACH PARTITION public.trade_20261231_pkey;


--
-- Name: trade_20261231_time_ns_idx; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.trade_time ATTACH PARTITION public.trade_20261231_time_ns_idx;


--
-- PostgreSQL database dump complete
--

\unrestrict gRGfb1k4GEDFPpOfWEznmRHORr1Ro6FJmfcVekHaQOF9ia8cBdrWOXhFWjs5hhE

