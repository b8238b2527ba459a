// The address of each screen. Mail links to tasks, follow-ups/:id, sittings/:id and sittings/:id/minutes.
import type { ReactElement } from "react";
import { BrowserRouter, Route, Routes } from "react-router";
import { council, isManager } from "./api/council";
import { Layout } from "./components/Layout";
import { Page } from "./components/Page";
import { AccessList } from "./screens/access/AccessList";
import { CaseAccess } from "./screens/access/CaseAccess";
import { EndAccess } from "./screens/access/EndAccess";
import { GiveAccess } from "./screens/access/GiveAccess";
import { Readers } from "./screens/access/Readers";
import { Restrict } from "./screens/access/Restrict";
import { RestrictedCases } from "./screens/access/RestrictedCases";
import { TakeEmergencyAccess } from "./screens/access/TakeEmergencyAccess";
import { AskAboutBooking } from "./screens/bookings/AskAboutBooking";
import { Booking } from "./screens/bookings/Booking";
import { ChangeCarers } from "./screens/bookings/ChangeCarers";
import { CorrectDecision } from "./screens/bookings/CorrectDecision";
import { CorrectPaper } from "./screens/bookings/CorrectPaper";
import { GiveAdvice } from "./screens/bookings/GiveAdvice";
import { MoveBooking } from "./screens/bookings/MoveBooking";
import { PutBack } from "./screens/bookings/PutBack";
import { SendPaper } from "./screens/bookings/SendPaper";
import { SendPapers } from "./screens/bookings/SendPapers";
import { TakeOff } from "./screens/bookings/TakeOff";
import { WithdrawDecision } from "./screens/bookings/WithdrawDecision";
import { AcceptDelay } from "./screens/children/AcceptDelay";
import { AgreeAction } from "./screens/children/AgreeAction";
import { Book } from "./screens/children/Book";
import { ChangeDetails } from "./screens/children/ChangeDetails";
import { ChangeForm } from "./screens/children/ChangeForm";
import { ChallengeDelay } from "./screens/children/ChallengeDelay";
import { Child } from "./screens/children/Child";
import { CloseOrReopen } from "./screens/children/CloseOrReopen";
import { ConfirmRecords } from "./screens/children/ConfirmRecords";
import { CorrectEvent } from "./screens/children/CorrectEvent";
import { CorrectReport } from "./screens/children/CorrectReport";
import { CorrectUrgentDecision } from "./screens/children/CorrectUrgentDecision";
import { DecideUrgently } from "./screens/children/DecideUrgently";
import { EnterFact } from "./screens/children/EnterFact";
import { FillInForm } from "./screens/children/FillInForm";
import { FindChild } from "./screens/children/FindChild";
import { History } from "./screens/children/History";
import { PrepareCopy } from "./screens/children/PrepareCopy";
import { RecordEvent } from "./screens/children/RecordEvent";
import { RecordMove } from "./screens/children/RecordMove";
import { Report } from "./screens/children/Report";
import { SubmittedForm } from "./screens/children/SubmittedForm";
import { Tracker } from "./screens/children/Tracker";
import { WithdrawFact } from "./screens/children/WithdrawFact";
import { WithdrawReport } from "./screens/children/WithdrawReport";
import { WriteReport } from "./screens/children/WriteReport";
import { FileSitting } from "./screens/filing/FileSitting";
import { Item } from "./screens/item/Item";
import { AppointMember } from "./screens/members/AppointMember";
import { ChangeMember } from "./screens/members/ChangeMember";
import { Members } from "./screens/members/Members";
import { AgendaTimes } from "./screens/sittings/AgendaTimes";
import { ApproveMinutes } from "./screens/sittings/ApproveMinutes";
import { Attendance } from "./screens/sittings/Attendance";
import { BookSeveral } from "./screens/sittings/BookSeveral";
import { ChangeSitting } from "./screens/sittings/ChangeSitting";
import { CheckCarers } from "./screens/sittings/CheckCarers";
import { CorrectMinutes } from "./screens/sittings/CorrectMinutes";
import { Minutes } from "./screens/sittings/Minutes";
import { MoveBookings } from "./screens/sittings/MoveBookings";
import { ReinstateSitting } from "./screens/sittings/ReinstateSitting";
import { ScheduleSittings } from "./screens/sittings/ScheduleSittings";
import { SendApologies } from "./screens/sittings/SendApologies";
import { SendBack } from "./screens/sittings/SendBack";
import { SendMinutes } from "./screens/sittings/SendMinutes";
import { Sitting } from "./screens/sittings/Sitting";
import { Sittings } from "./screens/sittings/Sittings";
import { WithdrawApologies } from "./screens/sittings/WithdrawApologies";
import { WriteMinutes } from "./screens/sittings/WriteMinutes";
import { Meeting } from "./screens/trackers/Meeting";
import { Trackers } from "./screens/trackers/Trackers";
import { Trend } from "./screens/trend/Trend";
import { Changes } from "./screens/week/Changes";
import { Overview } from "./screens/week/Overview";
import { Reports } from "./screens/week/Reports";
import { SetAside } from "./screens/week/SetAside";
import { UndecidedReasons } from "./screens/week/UndecidedReasons";
import { WeeklyList } from "./screens/week/WeeklyList";
import { AllTasks } from "./screens/work/AllTasks";
import { Asked } from "./screens/work/Asked";
import { CancelTask } from "./screens/work/CancelTask";
import { ChangeTask } from "./screens/work/ChangeTask";
import { Cover } from "./screens/work/Cover";
import { MyWork } from "./screens/work/MyWork";
import { ReopenTask } from "./screens/work/ReopenTask";
import { Task } from "./screens/work/Task";
import { WriteLetter } from "./screens/work/WriteLetter";

if (location.pathname === "/") history.replaceState(null, "", `/${council.code}/${isManager ? "overview" : "tasks"}`);

export default function App(): ReactElement {
  if (location.pathname.split("/")[1] !== council.code)
    throw new Error(`This address is not a page of ${council.name}.`);
  return (
    <BrowserRouter basename={`/${council.code}`}>
      <Routes>
        <Route element={<Layout />}>
          <Route index element={isManager ? <Overview /> : <MyWork />} />
          <Route path="overview" element={<Overview />} />
          <Route path="changes" element={<Changes />} />
          <Route path="tasks" element={<MyWork />} />
          <Route path="all-tasks" element={<AllTasks />} />
          <Route path="weekly-list" element={<WeeklyList />} />
          <Route path="reports" element={<Reports />} />
          <Route path="reports/reasons" element={<UndecidedReasons />} />
          <Route path="trend" element={<Trend />} />
          <Route path="set-aside" element={<SetAside />} />
          <Route path="trackers" element={<Trackers />} />
          <Route path="trackers/:id" element={<Meeting />} />
          <Route path="asked" element={<Asked />} />
          <Route path="cover" element={<Cover />} />
          <Route path="follow-ups/:id" element={<Task />} />
          <Route path="follow-ups/:id/letter" element={<WriteLetter />} />
          <Route path="follow-ups/:id/change" element={<ChangeTask />} />
          <Route path="follow-ups/:id/cancel" element={<CancelTask />} />
          <Route path="follow-ups/:id/reopen" element={<ReopenTask />} />
          <Route path="children" element={<FindChild />} />
          <Route path="children/:id" element={<Child />} />
          <Route path="children/:id/history" element={<History />} />
          <Route path="children/:id/readers" element={<Readers />} />
          <Route path="children/:id/copy" element={<PrepareCopy />} />
          <Route path="children/:id/details" element={<ChangeDetails />} />
          <Route path="children/:id/book" element={<Book />} />
          <Route path="children/:id/fact" element={<EnterFact />} />
          <Route path="children/:id/fact/withdraw" element={<WithdrawFact />} />
          <Route path="children/:id/event" element={<RecordEvent />} />
          <Route path="children/:id/event/:part" element={<CorrectEvent />} />
          <Route path="children/:id/move" element={<RecordMove />} />
          <Route path="children/:id/form" element={<FillInForm />} />
          <Route path="children/:id/tracker" element={<Tracker />} />
          <Route path="children/:id/task" element={<AgreeAction />} />
          <Route path="children/:id/report" element={<WriteReport />} />
          <Route path="children/:id/accept" element={<AcceptDelay />} />
          <Route path="children/:id/challenge" element={<ChallengeDelay />} />
          <Route path="children/:id/confirm" element={<ConfirmRecords />} />
          <Route path="children/:id/status" element={<CloseOrReopen />} />
          <Route path="children/:id/decision" element={<DecideUrgently />} />
          <Route path="exception-reports/:id" element={<Report />} />
          <Route path="exception-reports/:id/correct" element={<CorrectReport />} />
          <Route path="exception-reports/:id/withdraw" element={<WithdrawReport />} />
          <Route path="exception-reports/:id/send-back" element={<WithdrawReport sendBack />} />
          <Route path="form-submissions/:id" element={<SubmittedForm />} />
          <Route path="form-submissions/:id/change" element={<ChangeForm />} />
          <Route path="bookings/:id" element={<Booking />} />
          <Route path="bookings/:id/ask-chair" element={<AskAboutBooking whom="chair" />} />
          <Route path="bookings/:id/ask-administrator" element={<AskAboutBooking whom="administrator" />} />
          <Route path="bookings/:id/carers" element={<ChangeCarers />} />
          <Route path="bookings/:id/paper" element={<SendPaper />} />
          <Route path="bookings/:id/papers" element={<SendPapers />} />
          <Route path="bookings/:id/paper/:part" element={<CorrectPaper />} />
          <Route path="bookings/:id/legal-advice" element={<GiveAdvice />} />
          <Route path="bookings/:id/decision" element={<Item />} />
          <Route path="bookings/:id/correction" element={<CorrectDecision />} />
          <Route path="bookings/:id/move" element={<MoveBooking />} />
          <Route path="bookings/:id/take-off" element={<TakeOff />} />
          <Route path="bookings/:id/put-back" element={<PutBack />} />
          <Route path="decisions/:id/correction" element={<CorrectUrgentDecision />} />
          <Route path="decisions/:id/withdraw" element={<WithdrawDecision />} />
          <Route path="sittings" element={<Sittings />} />
          <Route path="sittings/new" element={<ScheduleSittings />} />
          <Route path="sittings/:id" element={<Sitting />} />
          <Route path="sittings/:id/change" element={<ChangeSitting />} />
          <Route path="sittings/:id/reinstate" element={<ReinstateSitting />} />
          <Route path="sittings/:id/move" element={<MoveBookings />} />
          <Route path="sittings/:id/book" element={<BookSeveral />} />
          <Route path="sittings/:id/carers" element={<CheckCarers />} />
          <Route path="sittings/:id/times" element={<AgendaTimes />} />
          <Route path="sittings/:id/attendance" element={<Attendance />} />
          <Route path="sittings/:id/apologies" element={<SendApologies />} />
          <Route path="sittings/:id/apologies/withdraw" element={<WithdrawApologies />} />
          <Route path="sittings/:id/minutes" element={<Minutes />} />
          <Route path="sittings/:id/minutes/text" element={<WriteMinutes />} />
          <Route path="sittings/:id/minutes/approve" element={<ApproveMinutes />} />
          <Route path="sittings/:id/minutes/return" element={<SendBack />} />
          <Route path="sittings/:id/minutes/send" element={<SendMinutes />} />
          <Route path="sittings/:id/minutes/correct" element={<CorrectMinutes />} />
          <Route path="sittings/:id/filing" element={<FileSitting />} />
          <Route path="members" element={<Members />} />
          <Route path="members/new" element={<AppointMember />} />
          <Route path="members/:id" element={<ChangeMember />} />
          <Route path="access" element={<AccessList />} />
          <Route path="access/restricted" element={<RestrictedCases />} />
          <Route path="access/:id" element={<CaseAccess />} />
          <Route path="access/:id/restriction" element={<Restrict />} />
          <Route path="access/:id/person" element={<GiveAccess />} />
          <Route path="access/:id/end/:part" element={<EndAccess />} />
          <Route path="emergency-access" element={<TakeEmergencyAccess />} />
          <Route path="*" element={<Page title="Page not found">Check the address, or use the menu.</Page>} />
        </Route>
      </Routes>
    </BrowserRouter>
  );
}
