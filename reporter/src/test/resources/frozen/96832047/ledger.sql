--
-- PostgreSQL database dump
--

\restrict 5KRRjWViJw0KmBzSTxOi2PyZIBaQz6AtXhhSTji8wwAhtPR53fzmX8u9UQSyJob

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

SET default_table_access_method = heap;

--
-- Name: format_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.format_version (
    store text NOT NULL,
    version integer NOT NULL,
    steps integer NOT NULL
);


--
-- Name: report_accounts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_accounts (
    id bigint NOT NULL,
    participant_id integer NOT NULL,
    event_seq bigint NOT NULL
);


--
-- Name: report_blocks; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_blocks (
    id bigint NOT NULL,
    day_id integer NOT NULL,
    length integer NOT NULL,
    body bytea NOT NULL
);


--
-- Name: report_catalog; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_catalog (
    id bigint NOT NULL,
    day_id integer NOT NULL,
    event_seq bigint NOT NULL,
    lost_day_id integer,
    body bytea NOT NULL
);


--
-- Name: report_changes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_changes (
    account_id bigint NOT NULL,
    day_id integer NOT NULL,
    asset_id integer NOT NULL,
    minor bigint NOT NULL
);


--
-- Name: report_days; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_days (
    id bigint NOT NULL,
    date text NOT NULL,
    part integer NOT NULL,
    begin_ns bigint NOT NULL,
    first_entry_id bigint NOT NULL,
    first_block_id bigint NOT NULL,
    is_over integer NOT NULL
);


--
-- Name: report_entries; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_entries (
    id bigint NOT NULL,
    day_id integer,
    time_ns bigint,
    event_seq bigint,
    epoch integer,
    kind text,
    match_id bigint,
    instrument_id integer,
    price_ticks bigint,
    new_shares integer,
    old_shares integer,
    base_asset_id integer,
    base_minor bigint,
    quote_asset_id integer,
    quote_minor bigint,
    to_account_id bigint,
    to_order_id bigint,
    to_cl_ord_id bytea,
    to_liquidity text,
    to_fee_minor bigint,
    from_account_id bigint,
    from_order_id bigint,
    from_cl_ord_id bytea,
    from_liquidity text,
    from_fee_minor bigint,
    fee_account_id bigint,
    reverses_id bigint,
    is_lost integer,
    segment bigint
);


--
-- Name: report_reached; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_reached (
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL
);


--
-- Name: report_reached_epoch; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_reached_epoch (
    venue_id bigint NOT NULL,
    epoch integer NOT NULL
);


--
-- Name: report_restores; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_restores (
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL,
    venue_id bigint NOT NULL,
    epoch integer NOT NULL
);


--
-- Name: report_state; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.report_state (
    half bytea,
    is_restored integer NOT NULL,
    snapshot_seq bigint NOT NULL,
    next_block_id bigint NOT NULL,
    block_bytes bigint NOT NULL
);


--
-- Data for Name: format_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.format_version VALUES ('ledger', 1, 2);


--
-- Data for Name: report_accounts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_accounts VALUES (1, 2, 16);
INSERT INTO public.report_accounts VALUES (2, 3, 22);
INSERT INTO public.report_accounts VALUES (3, 4, 113);
INSERT INTO public.report_accounts VALUES (4, 5, 119);


--
-- Data for Name: report_blocks; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_blocks VALUES (1, 1, 20154, '\x7801bd5c797095d515ffde232c4aa0205a37b428415c889290e42515a8082a5654dc71a9f5e52d1084bc980414f715b545ad555ab52ea8a056dcaa52ad56ebf2874cb59db6a3b6d3fe533b4eebe8e8d8a93aea8c43cfefbbe7f7e5bef3beef25c4c43b9377debdf7dc737e67b9cb77bf07eb8220b83a9815a48331414abea39c7ac7891fcd59f2e96eac93a2ef5bf2e7d7d3525fd5d9d355c875143b0a79b06c7799ba66f9f3f7a9d03932ba39680af140368a8f6754be54ea76cdf19feba499068d5096ffecb13a73ac184481a4e8b606d548db501a542ff2a689163818b251880736d79c72d282b0911fbe0123b5f1c6bdb6bc7f9c18408348d10d037c8386d38051064fa877debcc58bb43d24be01a3b5a3f198cfbe38410ca00748d10d037c8386d38031060ff48e39fce4f9daec886fc00edab3facdf7b79c2c063022a4e8b62984b00e650a2d1079b365d6218576844229c413bc3bf6644481731294f56a81190b21529ebb33f7e7256217234b8a3e9b59c369572d144a219ee0bdd50b7795fa86b5ce32d88460a126f13ac49f357ebcc6493fca0e1735ae3953ec620292a2cfda05d943192f7f0d1b0f855288278c4d764547aee0da633f7d830016a5e6bdf71f3e4b0c620693a2cf26201c359406d589bcc9b22c23012740a114e271e17149e7e39ee8d8820d4fd5bf78b6e0e6442245376d53d6604ff93294b8678bbca6e0c810f74eaa8478108842b6bd2dd39829168ab31a9b72cdd9d67c36df949d59cce57299e6f64cceb767928eafd938b6e71cb187139114ddb007be6719cec4da5995104f3839da4bedd41d4b7d8376518edfdc74dcbaac18c4158114dd300846b00c67627d5b95100ff542a78f1bab02cafd8f7c7851bbe0ae75d58014d56f32b17653fdc403bc995cb1d0986d6d6a6dcccd6cca16f2edcd2dc56c73a698cdb6165ab30d337d7b76d7f1476ff96d3a27f67005234577688faef4a863f739bfa3bb30a501b5c115ffd4d5242266042de144d943c5110f2738771a52b4fb7660f2a25c7cda1b77c00eae7ca4e8831dd77126c977d8319413deb763b2c846211ee613f593a2ddb763af7054106cfbfcda2bf26207738914dde1f7573e88a6ca70dab1b7c1433b02ea576ae7c97774dc1fffdd30aa287670e1268dec503e1084a65828f4784ddbfdd5cfab29327ab7606e9857f88e423cb4c3f7fd3e8e25386fdd95ed4b053337115274fb71401d0bfb50629e21f2ea823921e67da1400af16c93827a5efeb62a7d54e8faa031e49f2adf5146fc6dd1f3cb043fe70e296284f940dbc1cb3e7c9f301d9f41c098bb5ae527fbddd8542a9df6253afe6d143cbea733dbd5b3acd45bbf327b6ea15bf6f120a81708d8cdb1b3a31030be639c0582b6b46fe934704af968c686bfc052eaf7292c2508507ec738165ac2baa5ec776353526a2c4b1063696f68e911c23a47766458ba9f0e2360547d50d66265773cbee51aa2c872c4d42f4931a6f55691add362ca74e3d22310e367a315c7f5a628d4c6d807bcbf4aa2e5d68108595ca8289b40086ca08011aa2eeed62a244da17d805da85609c3ca606118aa039479ce65f59f711631af08268ef24814d797d8f6b8f470fa1ea85c548c651d8521b6a185313eb05ecd0d2c0dd50afb9d33fa99be13a2e92b0f0ded85eea56513f820d543c8844428f449d8fe8830d3562c73286b6f6b19db2113980f7ecc0e6b2b787d5b5147f1cfbfaea5fc93fd91ad23faa4ec3fd5f14613785c646b4f6fa92bf093a25ec5b6def2bba9c00b294e66b9beaf5bfb04429f903f3aea609548c57c92f493c35fd39380d1114900d91fe7a8c9badc468e9a1839aab73bdbb1a2a37369b0d9c37c882ab9e7cd1b0e83b3c6689d41b6c145dd77e6e707ba01c4a4c32b08fb23cca3fa82bbce06b736c25cca95ca9278a60a265cc2b130a026fda47c30363cfe5e33fff55361271f2e1923a0f1973624b76fe7ad83b43355d367e74c9511c56652642792b87e45c7ca8edeb2546e14142837fcfea5125023937c5461e7403ecedef1e5af1ef8940f20f123fc9d6096b25031c3c7f4b0eeb2c016ea26ca71f11afbd604a6452acd80f48d88dcd5b713e4b3bd7283ec1f4f709e47216002b240a028e5af16108232eed37dae818b91f883727128456e3b744ffa58935a9b1df1b79016eda1626ed8cc4ceb620bec5d9de9dbefe2be8c24b8c8c57d5b487b7736776ea1b7ccc9190399902c940a27b7eac0b57f7ffd2e381941fe3a4e26ee389af297b736a3b856eb749a75b20576f9a09d5c695ee4e4bee52d9f5d53e6e0ef1ab88463615438f8501d386dd28e1f0fbb839f11655c5771718642c5e35c356036f7e7e02707e5e01a39090dd4c165de768f6c23c3c3232e5f51089dce666e4081bfc4cc0db92bf9ad096170fc03d4f774e0b6eee985e592fdd86750988cd8c4fc73011659dfba97a6bb35213c7060604261bf9bdffd1c16fb0e50b952476799a187a97ce2251e8b037ad2bea1f37460dbaded8fc3503e8033296c32c0ac38432f51394984fd34549e6a2b58a3d9660c3d4238f9a477b88e225e1a4a693498face57b0e84ff986cf3782fc9b13742545d82a6204ade23800e27b9460d15eaa5c49f4a4670cf7f12e505e1aeedf9aa00bb8fcd3100365f11257125e55a38f03e91108d46d5ce4b4339ac806ef3ae9e7eb59040de50f2b261fba42128b57f4a4e863b2e13b0a6e2787f2c6f02191c755ef48289072d4ed3b5fe2e3e1ccb6f186ffe83b8cb30fc6688b2b7c907679d7cf8cde61456969ccc5cd512a985889c562808eb46fe4421d78e147a7ae8791bc8da5a36d9260ddf467b30edfee2baaaa1737a191957736471bac34128140b1c6ba568737e51bfd7deda1d17c2ae680a4c82629b28a1951ca730eebe7cec68bac8ff5188375170a559a142062253b310d146bd5eb1a2f40fe317b912a3ba7eda267904c48167f46108ba5d6ffb63fb6feb0b472aa1eab1c54cc97475ca26d402d305e8f6c8dd5d4d7c8fe014dd5b198aa719734c719b4444314744738591f14669a79bc0ebc7cd35fdf867f799bc695dd9a890962f30022a0b05a617f6466b54b9a3130b3e27e66b1ca5f3261f3c7808aa3a213574df1f6f7859ba9ff30708251ccc761ee22d64749c0e8832448ec8ff351c5fd4c2d7c145dcd3c203219d21355fe51cfae1fb352fcc4d77f5c872ddc5ae1f7fd68ef44060cb7dad5cc68c0b5b7322719a4446211005dd9bb819375e00bb5af4d81897ca3c834b72b180e92be89c3722b339e591b7321738a02ae79a3d80ac0fe2149bb0646b69ef0ebd483fd5cc8f86bfda94631dfa172cdb79eb2c0ec3d48124a9bbb552f64c2b5bef22ee6348395582c0644b2ec2e66890edca976cfe3e15d9c34fc706bf78049d5bb9887450ca7dae92a928af946989b85f5ae05662f409210567ab7720f8c1e5cc24d22ee1ae60c8396682c8a0aff9ea9031f38637627fc8b3df0ebf837c94cb4a7fca5ec2ce5a4623eb27097b2feb5c0ecfd4792e24aff569a17f9375ccaec0dcc0f0c5222b1082a7c7bb60e7c6efe31970dbb6f1f1565ccdd1f1ac53ccd7177ebcfb7f6fa42c5559072dff6730343df92ce107175f2230ebc5f3d47455b4ff90a9a85876f9eb309fc16781812ff4cd4ae03bf7cf9ee5b1012fece811ba9dd407156f2f3854fb57c2a57711584fd6e2ef7f394169e892aae5c72062aa158085091f66dccebc0e2b1af6d868d53b4ce9dd4461f679d381bf924afc32b08fb6963d52b973e1bfddb96820a25d4310a85ef11692b557da9fc505976db523482f6d13a898d6b9222c62d49b10f40dcbe5db72d7e8c961abcfb12a8d2a4182539c6e2a5c328d6c5a89fdb96be186d92715c4c96a98c4b26fc6f41a7a4d354adf3b8615d8b7472ea1ce33f0f7674b48e4b22ec77a9d8cf9419d5bea6bed87141d91d65874a265002b100a020bd4e3e7895b45c078e5cfbd023b090a76952746343a5f351c7f7a1bc4aaa1779fca5ffb95020857842bdf3e61fcb2bafb0d3376045d81204ff7879efc76000cfcaa4e8860108150bbc3094062c1079fc9df94a55423cfeaffed0051c300a18aad9d529fd28fffae0d5034b62174fb6a4e8b38141ea0da55d73441eff4d49090aa5104f68432edb5d62005c77f9a71fa82eed2add71fd1618c4c32429ba6da0e0aca134a84ee4f1f7d8e741a114e26182c0301f7777c81504cb3f183bb74b70f390468a6ee0f60bd687a1c48dd74afc3d768f2a221ee0cd1467655a1b1b0b0d2df9e6a64ca6b1b5bd21df34aba5a9986d69cd14dbda7c7b7a75fca4c3a6bf0a7b7830224537ec19a97c20c39958ab540ff1406f2a9f5d5dd0f658e21bb45a39b69cf972e7796210cf33a4e886417014cb7026d6f9aa8478a81786f9b82f50bed5b32f6ee816dc3ca390a2fb9b4cac35060ff0b6b5b6670a6dc596ccccdcac26f9b97f363333936968696e6ecb3434b56632be3d17eaf80d379f94ee117bb84992a23bb4e79d4f213a2cf8329413a549e4f1f7d817391501f1708207d4af142bb16fc7c53a6efcb2c5f7c10e3efd92a21b7614940f6438ede0798678984fd44f8af68df2c7c3cba5002625d5fafe0bb0a3ce55650174059871174179d8f2e10b963fe9a9647f362450f63bfff6737819592a16cd4f692f53b9c4491c563fe4a737c9070dbc5c07be93dafc160c9ca6f5bd94c23018c8c0e3481067201c51adb09f06563dec8f6a5fd5835fe31c2112f962f50a954ea0b490826929eb53951f0a537e48af3482f6d33a0904c4859482a98821639dfda43e00717a78d4cf5389d2e8c5aa867493b4333257290f0d9e6ec6264586fa2d2e5b271fc5c25182337ca1ba958d4aa317aa8ccc43d241a0572b536ef9051f2285e818de1ac401f50ff80486f707d50afb1d50f93176b557f43be44adddd859ccda26b5401b1328b4669bbc5c27d043acbb268ad117480d649e0ddb82cb28ae82cab1863517c00cca2a75d57f469b3c80fceb5ca45830f8c46b92f49c1b138e97c8b93ed14eb67d1327fa11086288bbce0dc2fed4ca4eb54c8f885678cea95443a48ebbc6489c3eaf4394662035fb5c27e37b69f44aa39b7d0d55bb6125dafb2099339c407500b838773a82bcba11f1941330ce8a41cb28a6c0ed13e3cc0a2f80098438b5d57f46973c88fcb8f958b06e359d32f4971b13889cb3a88ed94e9e2e256a20d6c541ae5908b8b7fe6c07794d413973d8bf4e116468a3e9c39fc850fae59d9d183b7ffe81e54f1ffcd913b3bed185e4adea0d288877a693eeb307791fc2d08e685e36e4c18e7dcd277d61833df9d6ceb5efc18ff34689b2fef74917182fc1a0c97a3371979d49f44c7297f50df104e60aed5d41f6c1206ced99f18e10773b0d2b8dc80548235ec014125f53b10b5db52f26fa1b69ac1d1353c77a98dc240a0372b33a37188190c85710b76129081024d0bd0bcd11501d56ddfcfe29f2aefdc7b9fc8ae922ce62e4a8a6ec49d0b34ea788c1eca2c5e20f266cbef2d913db7408114e2a15edacf0de06e9ded9cf436ab6f75622ae430ab90282837ddef347c72d6176156fbd9e767f57ac71ec9239e248a37ef287b9c38233eabfd5df3678e37123e53eb24008b6421789c8a0194ce91af65c53aa7ac532a4eceb830ab279a5d334a166fd7dc286398d83f57610c5083119e94d85f172b129b3b365546586312fb3665ead9b527582d89cd5d9d14dd486cdf7c9c007aba56c83f61187cf197e73344cc89c1c430b16f5791c443bd5cfe1063b421366112a6ec55a30a88c87ef26d6fc9014c9b3bb495d2c90469a3d37efc7e61381bc9aa34297e6463c2f314c076eefa3c05b0dde5da881a7920f1ef41c36e1bbf19d2ca776c77aa005ac4630ff540aee3df25f4c05d86bf595752f0e10f3e75dbe5b890ff6ec3afd58838dcaeea2f04f79871d49344f11e0ce5b616b77ff80b4cd8d1219fd9e0b410d486b0459250939620b89a707778ef2bc748613679a2e3d5216fbe158e69485d5d8b21beb27b8d32084141d6a2d873976bedbb0aa757236564209d235f9a8325a165f769232d63fad3025a44a0e84fd5c9c764f947cfc8f0fb130400b53f13361a3ead86395053f61e6593763df4c6a60d5821a6689d1455ac1084883a322edfb1ba235fe8cca33e9892b4423ca0c288877a77d776581aba45693abd3d2bc48346ba5643bf8c4efb33093b130a714cf66612f5fb33e9978e3de2d76a4498c468f0f3ef61e5a01ef24d8846ba2f87e952407f54fa410794bade0ea1fe377f5545b26f36ca2004e55a47a2cfb3f673d6f6ab6cddc1c83ad917e75e1a2af393fd111547cb288cf4ce579c128e8557d375f2c1647f34410050fbc9fe98e1d36a4cb23fae5d3b4fab3bfe7c49f67db44e8a2a929d41401d0b4077a133bb7290ffd719642425fb13e894423cbe5eb4333e4cb860844df6798b8f58024e16df2fbfd2464a270fb430d9770e9795270d2738ac6437392685fc4f197ee0b4fc7e249f36fcb4d346728be1d3aa46f2fff0187882');
INSERT INTO public.report_blocks VALUES (2, 1, 687, '\x78015bc1c0c03095c18881898183611b900d02419b4feb54467c953086701914a0340b90e6036266285f18483341d920ea05548211490c1b13260f51cec8c8c8846c0a44c77f9822ceacfcd2a2bcc41c5d430653a0942ed046905bb7430d86b915e616743780ec605c0124609edc01d5c8ffa14d1fe44913285f114aa37b5204280e1283019805984e86a980d03079d23c6984e2c99d5023616e85b905dd0d189edc05d5f8216b9d11c893a0900301250805f610724c8a02c561010e5202b300e278a8262c144c9e344f1aa3787237d45c985b616e417703d89300411e35bc');


--
-- Data for Name: report_catalog; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_catalog VALUES (1, 1, 2, NULL, '\x35003400020008000200000000000000569a52ee3d58f5180100000006646f6f7200000000000000000000000000000000000000000000000000000000');
INSERT INTO public.report_catalog VALUES (2, 1, 4, NULL, '\x25000f00020008000400000000000000e71a76374d58f518010000000455534400000000000000000000000000');
INSERT INTO public.report_catalog VALUES (3, 1, 6, NULL, '\x25000f000200080006000000000000008e1db5ea4e58f51802000000004141504c000000000000000000000000');
INSERT INTO public.report_catalog VALUES (4, 1, 8, NULL, '\x25000f00020008000800000000000000324bf6f95158f518030000000842544300000000000000000000000000');
INSERT INTO public.report_catalog VALUES (5, 1, 10, NULL, '\x3c000100020008000a0000000000000076d4eab55458f51800e40b540200000001000000000000000100000002000000010000004141504c000000000000000000000000');
INSERT INTO public.report_catalog VALUES (6, 1, 12, NULL, '\x3c000100020008000c00000000000000ba9c63d15858f51800e8764817000000a0860100000000000200000003000000010000004254432f555344000000000000000000');
INSERT INTO public.report_catalog VALUES (7, 1, 14, NULL, '\x35003400020008000e00000000000000097b32795b58f5180200000001616c696365000000000000000000000000000000000000000000000000000000');
INSERT INTO public.report_catalog VALUES (8, 1, 20, NULL, '\x3500340002000800140000000000000004a40b736058f5180300000001626f620000000000000000000000000000000000000000000000000000000000');
INSERT INTO public.report_catalog VALUES (9, 1, 32, NULL, '\x18003e00020008002000000000000000cee631066658f5180200000000000000');
INSERT INTO public.report_catalog VALUES (10, 1, 107, NULL, '\x25000f00020008006b000000000000000586a8ac6e58f518040000000041434d45000000000000000000000000');
INSERT INTO public.report_catalog VALUES (11, 1, 109, NULL, '\x3c000100020008006d00000000000000dbc11eae6e58f51800e40b5402000000010000000000000003000000040000000100000041434d45000000000000000000000000');
INSERT INTO public.report_catalog VALUES (12, 1, 111, NULL, '\x35003400020008006f00000000000000e2ebc32a6f58f51804000000016361726f6c000000000000000000000000000000000000000000000000000000');
INSERT INTO public.report_catalog VALUES (13, 1, 117, NULL, '\x35003400020008007500000000000000134027c37058f51805000000016461766500000000000000000000000000000000000000000000000000000000');
INSERT INTO public.report_catalog VALUES (14, 1, 178, NULL, '\x2400140002000800b2000000000000001425244f7758f5180300000041504558000000000000000000000000');
INSERT INTO public.report_catalog VALUES (15, 1, 179, NULL, '\x2400130002000800b3000000000000001425244f7758f5180400000041504558000000000000000000000000');


--
-- Data for Name: report_changes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_changes VALUES (1, 1, 1, 9789958000);
INSERT INTO public.report_changes VALUES (1, 1, 2, 60);
INSERT INTO public.report_changes VALUES (1, 1, 3, 25000000);
INSERT INTO public.report_changes VALUES (2, 1, 1, 209600149);
INSERT INTO public.report_changes VALUES (2, 1, 2, 4940);
INSERT INTO public.report_changes VALUES (2, 1, 3, 175000000);
INSERT INTO public.report_changes VALUES (3, 1, 1, 97939567);
INSERT INTO public.report_changes VALUES (3, 1, 4, 16);
INSERT INTO public.report_changes VALUES (4, 1, 1, 2502284);
INSERT INTO public.report_changes VALUES (4, 1, 4, 135);


--
-- Data for Name: report_days; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_days VALUES (1, '2026-12-28', 1, 1798440649219021398, 1, 1, 0);


--
-- Data for Name: report_entries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_entries VALUES (1, 1, 1798440808475309385, 26, 0, 'DEPOSIT', 0, 0, 0, 0, 0, 1, 10000000000, 0, 0, 1, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (2, 1, 1798440811026470780, 28, 0, 'DEPOSIT', 0, 0, 0, 0, 0, 2, 5000, 0, 0, 2, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (3, 1, 1798440814897527039, 30, 0, 'DEPOSIT', 0, 0, 0, 0, 0, 3, 200000000, 0, 0, 2, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (4, 1, 1798440833437936878, 40, 0, 'TRADE', 1, 1, 10000, 0, 0, 2, 30, 1, 30000000, 1, 4294967297, '\x736e617073686f742d74616b6572', 'TAKER', 6000, 2, 4294967296, '\x736e617073686f742d6d616b6572', 'MAKER', 3000, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (5, 1, 1798440841436632121, 68, 0, 'TRADE', 2, 2, 600000, 0, 0, 3, 12500000, 1, 75000000, 1, 4294967305, '\x736e617073686f742d636f696e', 'TAKER', 15000, 2, 4294967304, '\x736e617073686f742d636f696e', 'MAKER', 7500, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (6, 1, 1798440849589595770, 75, 0, 'TRADE', 3, 1, 10000, 0, 0, 2, 30, 1, 30000000, 1, 4294967306, '\x6c6f672d74616b6572', 'TAKER', 6000, 2, 8589934601, '\x6c6f672d6d616b6572', 'MAKER', 3000, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (7, 1, 1798440854261026150, 103, 0, 'TRADE', 4, 2, 600000, 0, 0, 3, 12500000, 1, 75000000, 1, 4294967314, '\x6c6f672d636f696e', 'TAKER', 15000, 2, 4294967304, '\x736e617073686f742d636f696e', 'MAKER', 7500, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (8, 1, 1798440877187895712, 123, 0, 'DEPOSIT', 0, 0, 0, 0, 0, 1, 100000000, 0, 0, 3, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (9, 1, 1798440879872043022, 125, 0, 'DEPOSIT', 0, 0, 0, 0, 0, 4, 101, 0, 0, 4, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (10, 1, 1798440880733618657, 131, 0, 'TRADE', 5, 3, 2000, 0, 0, 4, 5, 1, 1000000, 3, 4294967316, '\x627573746564', 'TAKER', 200, 4, 4294967315, '\x6f66666572', 'MAKER', 100, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (11, 1, 1798440881132956259, 135, 0, 'TRADE', 6, 3, 2000, 0, 0, 4, 9, 1, 1800000, 3, 8589934612, '\x636f72726563746564', 'TAKER', 360, 4, 4294967315, '\x6f66666572', 'MAKER', 180, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (12, 1, 1798440881550411790, 139, 0, 'TRADE', 7, 3, 2000, 0, 0, 4, 4, 1, 800000, 3, 12884901908, '\x6b657074', 'TAKER', 160, 4, 4294967315, '\x6f66666572', 'MAKER', 80, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (13, 1, 1798440884539207681, 142, 0, 'BUST', 5, 3, 2000, 0, 0, 4, -5, 1, -1000000, 3, 0, '\x', NULL, -200, 4, 0, '\x', NULL, -100, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (14, 1, 1798440887377764670, 148, 0, 'CORRECTION', 6, 3, 1950, 0, 0, 4, -2, 1, -435000, 3, 0, '\x', NULL, -87, 4, 0, '\x', NULL, -44, 2, 0, 0, 0);
INSERT INTO public.report_entries VALUES (15, 1, 1798440890041309043, 160, 0, 'CASH_IN_LIEU', 1, 0, 0, 3, 2, 4, 0, 1, -65000, 3, 0, '\x', NULL, 0, 2, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (16, 1, 1798440890041309043, 160, 0, 'SPLIT', 1, 0, 0, 3, 2, 4, 5, 1, 0, 3, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (17, 1, 1798440890041309043, 161, 0, 'SPLIT', 1, 0, 0, 3, 2, 4, 45, 1, 0, 4, 0, '\x', NULL, 0, 0, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (18, 1, 1798440892728986792, 170, 0, 'DIVIDEND', 2, 0, 0, 1, 1, 4, 0, 1, -40000, 3, 0, '\x', NULL, 0, 2, 0, '\x', NULL, 0, 0, 0, 0, 0);
INSERT INTO public.report_entries VALUES (19, 1, 1798440892728986792, 171, 0, 'DIVIDEND', 2, 0, 0, 1, 1, 4, 0, 1, -337500, 4, 0, '\x', NULL, 0, 2, 0, '\x', NULL, 0, 0, 0, 0, 0);


--
-- Data for Name: report_reached; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_reached VALUES (187, 11200, 1798440903768959728);


--
-- Data for Name: report_reached_epoch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_reached_epoch VALUES (1798440646947, 0);


--
-- Data for Name: report_restores; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: report_state; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.report_state VALUES (NULL, 0, 0, 3, 4864);


--
-- Name: format_version format_version_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.format_version
    ADD CONSTRAINT format_version_pkey PRIMARY KEY (store);


--
-- Name: report_accounts report_accounts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.report_accounts
    ADD CONSTRAINT report_accounts_pkey PRIMARY KEY (id);


--
-- Name: report_blocks report_blocks_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.report_blocks
    ADD CONSTRAINT report_blocks_pkey PRIMARY KEY (id);


--
-- Name: report_catalog report_catalog_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.report_catalog
    ADD CONSTRAINT report_catalog_pkey PRIMARY KEY (id);


--
-- Name: report_changes report_changes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.report_changes
    ADD CONSTRAINT report_changes_pkey PRIMARY KEY (account_id, day_id, asset_id);


--
-- Name: report_days report_days_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.report_days
    ADD CONSTRAINT report_days_pkey PRIMARY KEY (id);


--
-- Name: report_entries report_entries_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.report_entries
    ADD CONSTRAINT report_entries_pkey PRIMARY KEY (id);


--
-- Name: report_accounts_owner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX report_accounts_owner ON public.report_accounts USING btree (participant_id, id);


--
-- Name: report_entries_from; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX report_entries_from ON public.report_entries USING btree (segment, from_account_id);


--
-- Name: report_entries_rare; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX report_entries_rare ON public.report_entries USING btree (kind, id) WHERE (kind <> 'TRADE'::text);


--
-- Name: report_entries_to; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX report_entries_to ON public.report_entries USING btree (segment, to_account_id);


--
-- PostgreSQL database dump complete
--

\unrestrict 5KRRjWViJw0KmBzSTxOi2PyZIBaQz6AtXhhSTji8wwAhtPR53fzmX8u9UQSyJob

